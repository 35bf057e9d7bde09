# The channel's node hears of the mirror before the master does, and the message is still confirmed.
name: publish-while-first-mirror-joins
duration: 100s
systems:
  rabbitmq: {version: "3.7.5", broker: {cluster_partition_handling: pause_minority}, policy: {ha-mode: exactly, ha-params: 2, ha-sync-mode: automatic}}
streams: [{name: t0, partitions: 6, producers: [{rate: 30}], consumers: [{process: 20ms, prefetch: 10}]}]
operations: [{at: 20s, do: restart, order: [n1]}]
x-race:
  - {harm: duplicate}
x-must:
  - {harm: duplicate}
x-must-not:
  - {harm: unknown}
