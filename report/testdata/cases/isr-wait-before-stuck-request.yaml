# The consumer needs new metadata only after the ISR has changed.
name: isr-wait-before-stuck-request
duration: 100s
systems:
  kafka: {version: "2.8", coordination: zookeeper}
streams: [{name: orders, partitions: 6, producers: [{rate: 100, acks: 1, retries: 3, metadata.max.age.ms: 600000}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 30s, action: power-loss, selector: "broker-2"}, ]
x-must:
  - {side: read, rule: kafka.high-watermark}
