# A poll is waited for once.
name: one-wait-for-one-poll
duration: 90s
systems:
  rocketmq: {version: "4.9.7", mode: dledger}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 50, send: sync, keys: 20}], consumers: [{count: 2, orderly: true}]}
faults: [{at: 20s, duration: 25s, action: pause, selector: primary}]
x-must:
  - {side: write, rule: rocketmq.route-to-former-master, setting: producer.pollNameServerInterval}
x-must-not:
  - {side: read, rule: wait.critical-path}
