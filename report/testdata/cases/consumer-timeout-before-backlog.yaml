# The consumer timeout ends the wait, not the heartbeat.
name: consumer-timeout-before-backlog
duration: 160s
systems:
  rabbitmq: {version: "3.12", broker: {consumer_timeout: 60000}}
streams: [{name: orders, partitions: 1, producers: [{rate: 40}], consumers: [{count: 2, prefetch: 1000, process: 10ms}], queue: {x-queue-type: quorum}}]
faults: [{at: 15s, duration: 110s, action: pause, selector: "consumer-0"}, ]
x-must:
  - {side: read, rule: rabbitmq.silent-consumer}
x-must-not:
  - {setting: consumer.heartbeat}
