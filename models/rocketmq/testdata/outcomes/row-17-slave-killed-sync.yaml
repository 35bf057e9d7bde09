# row: 17
name: row-17-slave-killed-sync
title: SYNC_MASTER of 4.x without its slave answers weaker instead of refusing
seed: 1
duration: 45s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  one: {model: rocketmq, version: "4.9", broker: {brokerRole: SYNC_MASTER}}
  two-groups: {like: one, brokerGroups: 2, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 50, send: sync, retryAnotherBrokerWhenNotStoreOK: true}], consumers: [{count: 1}]}]}
faults:
  - {name: slave, at: 8s..9s, duration: 15s, action: kill, selector: replica(a)}
expect:
  all: [lost == 0]
  one:
    - {check: writes_stopped <= 3.2s, because: "slaveTimeout of 3 s for what is in flight, and again from the slave's connection to its first report"}
    - {check: "send_status.SLAVE_NOT_AVAILABLE in 1700..2900", because: "100/s from the kill until the slave has started (18 s) and connected (up to 11 s)"}
    - {check: duplicates == 0, because: nobody sends again}
  two-groups:
    - {check: duplicates >= 100, because: "half of the messages, 25/s for 18 s and more, get a status that is not SEND_OK and are stored again in the other group"}
