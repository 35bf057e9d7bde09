# A truncation leaves the bytes of ConsumeQueue entries, and a later recovery takes them for valid.
name: rocketmq-queue-entries-revive
seed: 4665
duration: 28s
disk: {capacity: 6MB}
systems:
  rocketmq:
    version: "5.5"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    broker: {mappedFileSizeCommitLog: 1048576}
streams:
  - name: t0
    messageSize: 64KiB
    producers:
      - {rate: 8, resend: unknown}
      - {rate: 0.2}
  - name: t1
    producers:
      - {rate: 3}
faults:
  - {name: f1, at: 10978ms, action: disk-corrupt, selector: primary, path: "store/commitlog/*", optional: true}
expect: {all: [lost > 0]}
