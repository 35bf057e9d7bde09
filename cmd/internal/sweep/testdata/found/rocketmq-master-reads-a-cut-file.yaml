# A master must not send a frame that it could read only in part.
name: rocketmq-master-reads-a-cut-file
seed: 100067
duration: 10s
systems:
  rocketmq:
    version: "4.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 2
    broker: {mappedFileSizeCommitLog: 65536}
streams:
  - name: t0
    producers:
      - {rate: 25}
faults:
  - {name: f1, at: 8s, action: disk-corrupt, selector: broker-a-0, path: "store/commitlog/*", optional: true}
  - {name: f2, at: 8249ms, action: disk-corrupt, selector: broker-a-0, what: truncate, path: "store/commitlog/*", optional: true}
