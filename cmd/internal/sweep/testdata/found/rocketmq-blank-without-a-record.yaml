# The end of a CommitLog file is filled, and the disk refuses the next file. The dispatcher still passes the filler.
name: rocketmq-blank-without-a-record
seed: 3810
duration: 20s
systems:
  rocketmq:
    version: "4.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 0
    broker: {mappedFileSizeCommitLog: 65536}
streams:
  - name: t0
    producers:
      - {rate: 15}
faults:
  - {name: f1, at: 4s, duration: 16s, action: disk-error, selector: primary, optional: true}
