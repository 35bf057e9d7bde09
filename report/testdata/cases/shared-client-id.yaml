name: shared-client-id
duration: 60s
systems:
  rocketmq: {version: "4.3", slaves: 0, brokerGroups: 2}
streams:
  - name: orders
    partitions: 4
    producers: [{rate: 20}]
    consumers: [{count: 2, instanceName: worker, clientIP: same}]
expect: {rocketmq: [skipped == 600]}
x-view: result
x-must:
  - {side: read, rule: rocketmq.shared-client-id, host: [consumer-0, consumer-1], names: "same@worker"}
