# Downtime is not gone because its subscriber has another name.
name: broadcasting-rerun-has-other-subscribers
duration: 100s
systems:
  rocketmq: {version: "5.3.1", mode: classic}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 100, send: sync, maxInFlight: 8}], consumers: [{start: 20s, messageModel: BROADCASTING}]}
faults:
  - {at: 15s, action: stop, selector: namesrv, mode: all, duration: 20s}
x-reruns: true
x-must:
  - {side: read, kind: down, rule: rocketmq.no-nameserver}
x-must-not:
  - {needs: consumer.messageModel}
