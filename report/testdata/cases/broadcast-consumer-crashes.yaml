# The other consumer is not affected.
name: broadcast-consumer-crashes
duration: 40s
systems:
  rocketmq: {version: "4.9", mode: classic, consumer: {messageModel: BROADCASTING}}
streams:
  - {name: t0, producers: [{rate: 10}], consumers: [{count: 2}]}
faults: [{at: 10s, action: client-crash, selector: "consumer-0", duration: 10s}]
x-must:
  - {side: read, rule: common.client-down, host: consumer-0}
  - {side: read, kind: down, client: consumer-0, length: 9..11}
x-must-not:
  - {rule: client.only-consumer}
  - {side: read, client: consumer-1}
