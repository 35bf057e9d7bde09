# The members of a SyncStateSet are named by host.
name: sync-state-set-by-host
duration: 20s
workload: {producerRate: 10}
systems: {rocketmq: {version: "5.3", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true}}}
faults: [{at: 15s, action: kill, selector: replica}]
x-must:
  - {event: in-sync, names: [SyncStateSet, broker-a-0, broker-a-2]}
