# The master keeps exiting on a full disk, so the final read uses a slave that lags.
name: rocketmq-final-read-from-a-slave
seed: 1429
duration: 26s
disk: {capacity: 6MB}
systems:
  rocketmq:
    version: "5.3"
    mode: controller
    brokerGroups: 1
    nameservers: 1
    controllers: 1
    slaves: 1
    broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2, mappedFileSizeCommitLog: 1048576}
streams:
  - name: t0
    messageSize: 64KiB
    producers:
      - {rate: 8}
    consumers:
      - {fail: 10%}
