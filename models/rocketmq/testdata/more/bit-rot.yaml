name: bit-rot
title: A bit rots in an old CommitLog file
seed: 1
duration: 40s
slo: 200ms # so that short interruptions count
streams: [{name: t0, messageSize: 1KiB, partitions: 1, backlog: {messages: 300}, producers: [{count: 1, rate: 100}], consumers: [{count: 1, start: drain, group: late}]}]
systems: # no thorough flush moves the checkpoint past the damage
  untouched: {model: rocketmq, version: "4.9", broker: {mappedFileSizeCommitLog: 65536, flushConsumeQueueThoroughInterval: 86400000}}
  killed: {like: untouched}
  stopped: {like: untouched}
  synced: {like: untouched, broker: {mappedFileSizeCommitLog: 65536, brokerRole: SYNC_MASTER}}
faults:
  - {name: rot, at: 5s, action: disk-corrupt, path: "store/commitlog/00000000000000000000", what: flip, offset: 3000, bytes: 1, selector: primary}
  - {name: kill, at: 10s, duration: 1s, action: kill, selector: primary, systems: [killed, synced]}
  - {name: stop, at: 10s, duration: 1s, action: stop, selector: primary, systems: [stopped]}
expect:
  all:
    - violations == 0
  untouched:
    - {check: corrupted == 1, because: "nobody compares the checksum of what is read"}
    - writes_stopped == 0s
  killed:
    - {check: lost >= 1000, because: "recovery scans from the checkpoint on, and drops everything behind the damaged record"}
  stopped:
    - {check: corrupted == 1, because: "after a clean stop only the last three files are scanned"}
  synced:
    - {check: lost >= 1000, because: "a second copy does not help: nobody asks the slave for what the master dropped"}
