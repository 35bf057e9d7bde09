name: request-outlasts-failover
duration: 45s
systems:
  kafka: {version: "3.9", coordination: zookeeper, broker: {zookeeper.session.timeout.ms: 6000}, producer: {request.timeout.ms: 20000}}
streams:
  - {name: t, producers: [{rate: 10}]}
faults:
  - {at: 5s, duration: 30s, action: pause, selector: primary}
x-view: result
x-must:
  - {side: write, rule: kafka.leader-session}
  - {side: write, rule: kafka.request-to-former-leader, setting: producer.request.timeout.ms=20000, unexpired: false}
x-must-not:
  - {side: write, setting: broker.zookeeper.session.timeout.ms}
