# The leader of orders-0 is healthy.
name: full-buffer-blocks-healthy-partition
duration: 20s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 1}}
streams: [{name: orders, partitions: 2, producers: [{rate: 20, route: each, buffer.memory: 65536, max.block.ms: 1000}], consumers: [{count: 1}]}]
faults: [{at: 3s, action: power-loss, selector: broker-2, duration: 15s}]
boot: {os: 1s}
x-must:
  - {side: write, kind: down, head-of-line: true}
  - {harm: failed, rule: [kafka.not-buffered, wait.held-up]}
