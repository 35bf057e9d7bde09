# Nothing is written until zone a has booted. The producer catches up afterwards, so a mean over the run would show the full rate.
name: zone-of-the-majority
duration: 160s
zones: [a, b]
systems:
  kafka: {version: "4.0", brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
streams:
  - name: orders
    partitions: 3
    producers: [{rate: 30}]
    consumers: [{count: 1}]
faults:
  - {at: 20s, duration: 60s, action: power-loss, selector: zone(a), mode: all}
x-view: report
x-must:
  - {side: write, kind: down, from: 19..21, length: 60..120, rule: [kafka.kraft-no-majority, common.same-zone]}
  - {metric: write_availability, value: 20..63}
  - {text: 30/s 0/s}
x-must-not:
  - {harm: lost}
