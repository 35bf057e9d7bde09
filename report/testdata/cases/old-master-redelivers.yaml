# The minority delivers until it pauses.
name: old-master-redelivers
duration: 150s
systems:
  rabbitmq: {version: "3.6", broker: {cluster_partition_handling: pause_minority}, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - name: orders
    partitions: 1
    backlog: {messages: 300}
    producers: [{rate: 60, count: 2}]
    consumers: [{at: n3, prefetch: 50, start: 82500ms}, {at: n1, prefetch: 50, start: 83500ms}]   # between the promotion and the pause
faults:
  - {at: 15s, action: partition, selector: n1, direction: from, duration: 90s}
x-must:
  - {harm: duplicate, rule: harm.both-sides-delivered}
