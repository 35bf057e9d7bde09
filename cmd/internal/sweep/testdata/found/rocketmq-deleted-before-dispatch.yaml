# The master deletes unconfirmed messages, later ones take their positions, and the group keeps that offset on the new master.
name: rocketmq-deleted-before-dispatch
seed: 8103658
duration: 15s
systems:
  rocketmq:
    version: "5.5"
    mode: controller
    brokerGroups: 1
    nameservers: 1
    controllers: 2
    slaves: 1
    broker: {allAckInSyncStateSet: true, mappedFileSizeCommitLog: 65536}
streams:
  - name: t0
    producers:
      - {rate: 25}
    consumers:
      - {}
faults:
  - {name: f1, at: 10s, duration: 4s, action: disk-full, selector: primary, fill: 87%, optional: true}
  - {name: f2, at: 3s, duration: 8s, action: partition, selector: primary, optional: true}
