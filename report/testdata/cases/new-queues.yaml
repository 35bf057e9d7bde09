# The group is old and its offsets are synchronised: the queues are new (apache/rocketmq#9307).
name: new-queues
duration: 150s
systems:
  rocketmq: {version: "5.3", brokerGroups: 2, broker: {accessMessageInMemoryMaxRatio: 0}}
streams:
  - name: orders
    partitions: 4
    home: broker-a-0
    producers: [{rate: 30}]
    consumers: [{count: 1}]
operations:
  - {at: 20s, do: restart-client, selector: consumers, took: 90s}
  - {at: 25s, do: add-partitions, topic: orders, partitions: 8}
x-reruns: true
x-view: report
x-must:
  - {harm: skipped, setting: consumer.consumeFromWhere=CONSUME_FROM_LAST_OFFSET, text: no committed offset for a queue}
