# The timing of rebalances plays no part.
name: duplicates-of-shared-client-id
duration: 60s
systems:
  rocketmq: {version: "4.3", slaves: 0, brokerGroups: 2}
streams:
  - name: orders
    partitions: 4
    producers: [{rate: 20}]
    consumers: [{count: 2, instanceName: worker, clientIP: same}]
x-must:
  - {harm: duplicate, rule: [rocketmq.same-client-id, rocketmq.self-assigned], setting: consumer.instanceName}
