# row: 60
# Each node runs one process with the master of one group and the slave of the other (BrokerContainer); the processes are
# hosts of their own here, so that the end of a node is a kill of both at once.
name: row-60-container
title: A container with a master and the other group's slave is killed
seed: 1
duration: 80s
slo: 200ms # so that short interruptions count
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 2}
systems:
  async: {model: rocketmq, version: "5.3", brokerGroups: 2, slaves: 1, broker: {slaveReadEnable: true}}
  sync: {like: async, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: "2"}}
  acting: {like: sync, mode: acting-master}
faults:
  - {name: node, at: 10s..12s, duration: 40s, action: kill, selector: broker-a-0+broker-b-1}
expect:
  all: [lost == 0, elections == 0]
  async:
    - {check: writes_stopped == 0s, because: "the other group's master does not wait for its slave, and producers leave the group without a master"}
    - {check: "send_status.FLUSH_SLAVE_TIMEOUT == 0", because: the same}
  sync:
    - {check: writes_stopped in 2.9s..3.5s, because: "slaveTimeout of the first send to the group whose slave is gone, which is the only one with a master"}
    - {check: "send_status.FLUSH_SLAVE_TIMEOUT in 1900..3100", because: "50/s for 43 s of absence and until the slave has reported, which a late registration delays by 10 s; row 19"}
  acting:
    - {check: writes_stopped in 43s..65s, because: "one group has an acting master only, the other's refuses with one replica in sync (IN_SYNC_REPLICAS_NOT_ENOUGH) until its slave is back, which can register 10 s late"}
    - {check: "send_status.FLUSH_SLAVE_TIMEOUT == 0", because: refused before the append}
