# The leader returns first with a shorter log, and takes a burst of writes in its old epoch. Its followers then cannot append (KIP-966).
name: follower-diverges-within-one-epoch
duration: 90s
systems:
  kafka: {version: "3.6", coordination: zookeeper, brokers: 3, topic: {replication.factor: 3}, producer: {acks: 1}}
streams:
  - {name: events, partitions: 1, producers: [{count: 2, rate: 20}], consumers: [{count: 1}]}
faults:
  - {at: 35s, duration: 10s, action: power-loss, selector: brokers, mode: all}
x-race:
  - {text: "is not in the ISR"}
x-must:
  - {text: "resumed in its old leader epoch"}
