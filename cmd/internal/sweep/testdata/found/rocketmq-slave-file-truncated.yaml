# A slave whose only CommitLog file is empty appends the master's newest file to it.
name: rocketmq-slave-file-truncated
seed: 700296
duration: 16s
systems:
  rocketmq:
    version: "5.5"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    broker: {mappedFileSizeCommitLog: 65536}
streams:
  - name: t0
    producers:
      - {rate: 25}
faults:
  - {name: f1, at: 15s, action: disk-corrupt, selector: broker-a-1, what: truncate, offset: 0, optional: true}
