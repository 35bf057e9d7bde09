# Sends move to b while the disk of a is full, so they fail only when b stops too. The stale route is merely the last wait.
name: full-disk-and-stop
duration: 120s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0}
streams:
  - name: sms
    partitions: 4
    producers: [{rate: 40, send: sync}]
    consumers: [{count: 2}]
faults:
  - {at: 10s, duration: 80s, action: disk-full, selector: master(a), fill: 95%}
  - {at: 45s, duration: 20s, action: stop, selector: master(b)}
x-view: report
x-golden: true
x-must:
  - {side: write, kind: down, from: 44..47, length: 20..55, needs: [fault-1, fault-2]}
  - {event: fault, host: broker-a-0, at: 10}
  - {text: This takes both faults}
