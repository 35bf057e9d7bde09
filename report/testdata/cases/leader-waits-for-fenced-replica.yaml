# The wait does not depend on the boot of that replica.
name: leader-waits-for-fenced-replica
duration: 100s
systems:
  kafka: {version: "3.4", coordination: kraft, broker: {offsets.topic.replication.factor: 1}}
streams: [{name: t, partitions: 3, producers: [{rate: 100, }], consumers: [{auto.offset.reset: earliest}]}]
faults: [{at: 25s, action: wipe, selector: group-coordinator(g), duration: 15s}]
operations: [{at: 35s, do: restart-client, selector: consumers, took: 5s}]
x-must:
  - {side: write, kind: down, rule: kafka.follower-outside-isr, names: 3.6}
x-must-not:
  - {side: write, rule: common.booting}
