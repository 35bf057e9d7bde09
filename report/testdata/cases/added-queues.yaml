# With two broker groups, the added queues must not take the numbers of the second group's queues.
name: added-queues
duration: 40s
drain: {quiet: 25s}
streams: [{name: t, partitions: 2, producers: [{rate: 10, pollNameServerInterval: 1000}], consumers: [{count: 1}]}]
systems: {rocketmq: {version: "5.3", brokerGroups: 2, slaves: 0}}
operations: [{at: 3s, do: add-partitions, topic: t, partitions: 4}]
expect: {rocketmq: [lost == 0, skipped == 0, duplicates == 0, reads_stopped of b/t-1 < 2s, read_outage > 5s]}
x-view: result
x-must:
  - {side: read, rule: rocketmq.added-queues, host: consumer-0, setting: consumer.pollNameServerInterval}
