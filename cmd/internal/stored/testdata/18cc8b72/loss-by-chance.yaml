# Seed 1 loses nothing, and some other seeds do.
name: loss-by-chance
duration: 12s
boot: {os: 1s}
streams: [{name: t, producers: [{rate: [{from: 0s, rate: 0}, {from: 5s, rate: 50}]}], consumers: [{start: 11s, auto.offset.reset: earliest}]}]
systems:
  kafka: {version: "3.9", coordination: kraft, brokers: 1, broker: {offsets.topic.num.partitions: 1}, topic: {replication.factor: 1}}
expect: {kafka: [lost == 0]}
faults: [{at: 2s..8s, duration: 1s, action: power-loss, selector: broker-1}]
