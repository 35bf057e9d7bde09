# The route poll ends the wait.
name: poll-beside-a-commit
duration: 120s
systems:
  rocketmq: {version: "5.1.0", mode: controller}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8}], consumers: [{count: 2, process: 5ms}]}
faults:
  - {at: 20s, duration: 20s, action: partition, between: [broker-a-0, broker-a-1]}
  - {at: 28s, duration: 40s, action: power-loss, selector: primary}
x-must:
  - {side: read, rule: rocketmq.route-to-former-master, host: [consumer-1, broker-a-0], setting: consumer.pollNameServerInterval}
x-must-not:
  - {rule: rocketmq.route-until-commit}
  - {text: "next offset commit"}
