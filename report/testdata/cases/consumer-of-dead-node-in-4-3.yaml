# The queue, not the heartbeat of the consumer, decides when its messages are released.
name: consumer-of-dead-node-in-4-3
duration: 240s
systems:
  rabbitmq: {version: "4.3"}
streams:
  - {name: t, queue: {x-queue-type: quorum}, home: n1, producers: [{rate: 20, at: n1}], consumers: [{at: n3, prefetch: 20, process: 20ms},{at: n2, prefetch: 20, process: 20ms}]}
faults:
  - {at: 10s, action: power-loss, selector: n3, duration: 200s}
x-must:
  - {side: read, rule: rabbitmq.consumer-node-absent, setting: broker.consumer_disconnected_timeout=60000}
x-must-not:
  - {setting: consumer.heartbeat}
