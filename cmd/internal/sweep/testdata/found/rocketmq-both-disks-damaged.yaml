# Retention and damaged files on both brokers. Every message that is gone has a cause.
name: rocketmq-both-disks-damaged
seed: 700117
duration: 29s
systems:
  rocketmq:
    version: "5.5"
    mode: controller
    brokerGroups: 1
    nameservers: 1
    controllers: 1
    slaves: 1
    broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2, fileReservedTime: 0, mappedFileSizeCommitLog: 65536}
streams:
  - name: t0
    producers:
      - {rate: 25}
faults:
  - {name: f1, at: 17s, action: disk-corrupt, selector: broker-a-1, optional: true}
  - {name: f2, at: 17s, action: disk-corrupt, selector: broker-a-0, what: delete, optional: true}
  - {name: f3, at: 9s, duration: 28s, action: disk-full, selector: brokers, fill: 80%, optional: true}
