# A fault empties the master's CommitLog, and only the slave keeps the messages.
name: rocketmq-master-log-is-cut
seed: 301
duration: 5s
systems:
  rocketmq:
    version: "5.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}
streams:
  - name: t0
    producers:
      - {rate: 6}
faults:
  - {name: f1, at: 4s, action: disk-corrupt, selector: broker-a-0, what: truncate, path: "store/commitlog/*", offset: 0, optional: true}
