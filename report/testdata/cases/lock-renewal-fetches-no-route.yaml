# The route poll ends the wait.
name: lock-renewal-fetches-no-route
duration: 130s
systems:
  rocketmq: {version: "5.1.4", mode: controller, slaves: 2}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, send: sync, keys: 16}], consumers: [{count: 2, orderly: true}]}]
faults: [{at: 20s, duration: 50s, action: power-loss, selector: "controller-1"}, {at: 21s, duration: 50s, action: power-loss, selector: "primary"}, ]
x-race:
  - {side: read, host: consumer-0}
x-must:
  - {side: read, rule: rocketmq.route-to-former-master, host: [consumer-0, broker-a-0], setting: consumer.pollNameServerInterval}
x-must-not:
  - {rule: rocketmq.lock-not-renewed}
  - {text: "renewed its queue locks"}
