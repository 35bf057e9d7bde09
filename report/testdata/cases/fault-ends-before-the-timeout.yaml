# The leader is never fenced.
name: fault-ends-before-the-timeout
duration: 10s
systems: {kafka: {version: "3.9", coordination: kraft}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{count: 1}]}]
faults: [{at: 3s, action: pause, selector: primary, duration: 3s}]
x-must:
  - {side: write, kind: down, rule: kafka.leader-not-fenced, setting: broker.broker.session.timeout.ms=9000, unexpired: true}
  - {side: write, until: "broker-1 unfreezes"}
