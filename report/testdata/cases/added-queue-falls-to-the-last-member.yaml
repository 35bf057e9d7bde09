# consumer-0 has the same stale route, but the added queue is not its share.
name: added-queue-falls-to-the-last-member
duration: 20s
systems:
  rocketmq: {version: "4.9", producer: {pollNameServerInterval: 1000}, consumer: {pollNameServerInterval: 120000}}
streams:
  - {name: t, partitions: 1, producers: [{rate: 5}], consumers: [{count: 2}]}
operations:
  - {at: 2s, do: add-partitions, topic: t, partitions: 2}
x-view: result
x-must:
  - {side: read, rule: rocketmq.added-queues, host: consumer-1, setting: consumer.pollNameServerInterval}
