# inSyncReplicas with acting masters (docs/en/QuorumACK.md): what a SYNC_MASTER of three does with one slave, and without any.
name: quorum-ack
title: copies that are wanted, with fewer replicas than that
seed: 1
duration: 95s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  fixed: {model: rocketmq, version: "5.3", mode: acting-master, slaves: 2, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 3}}
  auto: {like: fixed, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 3, enableAutoInSyncReplicas: true}}
  auto-2: {like: fixed, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 3, enableAutoInSyncReplicas: true, minInSyncReplicas: 2}}
faults:
  - {name: one, at: 8s..9s, duration: 15s, action: kill, selector: broker-a-1}
  - {name: both, at: 50s..51s, duration: 15s, action: kill, selector: broker-a-1+broker-a-2}
expect:
  all: [lost == 0]
  fixed:
    - {check: writes_stopped in 15s..37s, because: "two replicas for three copies: refused for 15 s, a boot of up to 7 s, 5 s until the slaves report, and 10 s if one registers late"}
  auto:
    - {check: writes_stopped <= 3.1s, because: "the wait of what was in flight; then as many copies as there are"}
    - {check: "send_status.SEND_OK >= 2990", because: no send is refused}
  auto-2:
    - {check: writes_stopped in 15s..31s, because: "one replica goes on with two copies, the master alone does not"}
    - {check: writes_stopped <= 3.1s, during: one, because: the same}
