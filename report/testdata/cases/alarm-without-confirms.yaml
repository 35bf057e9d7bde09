# Sends into a new, blocked connection do not interrupt the downtime.
name: alarm-without-confirms
duration: 110s
systems:
  rabbitmq: {version: "3.11"}
streams:
  - name: emails
    home: n1
    queue: {x-queue-type: quorum}
    producers: [{count: 2, rate: 60, at: n1, confirms: false}]
    consumers: [{count: 2, at: n2, prefetch: 30, process: 10ms}]
operations:
  - {at: 30s, do: restart, order: [n1, n2], wait: ready, pause: 10s}
faults:
  - {at: 20s, action: memory, selector: n3, used: 60%, duration: 40s}
x-must:
  - {side: write, kind: down, entry: resumed, length: 39..42, rule: rabbitmq.memory-alarm}
