# Durability would not have saved the messages.
name: transient-in-a-split-brain
duration: 320s
systems: {rabbitmq: {version: "3.6.6", nodes: 2, broker: {cluster_partition_handling: autoheal}, policy: {ha-mode: all}}}
streams: [{name: q, queue: {durable: false, auto-delete: true}, producers: [{rate: 10, at: n1},{rate: 10, at: n2}], consumers: [{at: n1, prefetch: 20}]}]
faults: [{at: 20s, duration: 100s, every: 150s, times: 2, action: partition, between: [n1,n2]}]
x-must:
  - {harm: lost, rule: rabbitmq.losing-side, setting: broker.cluster_partition_handling}
x-must-not:
  - {text: "non-durable queue"}
