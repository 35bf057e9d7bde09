# The backlog is that of the 40 s without consumers: it would be as large without the memory alarm. It clears at 100 - 50 messages/s.
name: workers-down
duration: 110s
systems:
  rabbitmq: {version: "3.13", nodes: 1}
streams:
  - name: emails
    producers: [{rate: 50}]
    consumers: [{count: 2, prefetch: 10, process: 20ms}]
faults:
  - {at: 10s, duration: 40s, action: client-crash, selector: consumers, mode: all}
  - {at: 30s, duration: 30s, action: memory, selector: n1, used: 90%}
x-view: report
x-must:
  - {side: read, kind: down, rule: client.no-consumer, length: 39..42}
  - {side: write, kind: down, rule: rabbitmq.memory-alarm, length: 28..32}
  - {side: read, kind: lagging, rule: backlog.after-downtime, length: 35..45}
x-must-not:
  - {kind: lagging, rule: backlog.burst}
