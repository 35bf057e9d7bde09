# row: B9
name: issue-b09-slave-cannot-append
title: The slave of a SYNC_MASTER cannot write
seed: 1
duration: 50s
systems:
  v49: {model: rocketmq, version: "4.9", broker: {brokerRole: SYNC_MASTER, mappedFileSizeCommitLog: 65536}, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 40}], consumers: [{count: 1}]}]}
faults:
  - {name: read-only, at: 8s, duration: 20s, action: disk-error, ops: [write], error: EIO, selector: broker-a-1, path: "store/commitlog/*"}
expect:
  v49:
    - {check: "send_status.FLUSH_SLAVE_TIMEOUT >= 300", because: "the slave's next file is due within 2 s; it connects again and again, so that each send waits 3 s for it"}
    - {check: writes_stopped <= 3.3s, because: "no refusal: answers come after slaveTimeout"}
    - lost == 0
