# Messages are written to, and read from, mapped memory: a slow disk stops neither. Only who waits for a flush notices, until the disk
# is fast again.
name: slow-disk
duration: 40s
slo: 200ms # so that short interruptions count
workload: {producerRate: 200, messageSize: 256B}
systems:
  async: {model: rocketmq, version: "4.9", slaves: 1}
  flush: {model: rocketmq, version: "4.9", slaves: 1, broker: {flushDiskType: SYNC_FLUSH}}
faults:
  - {name: slow, at: 10s, duration: 15s, action: disk-slow, selector: primary, latency: 3s}
expect:
  async: [writes_stopped == 0s, reads_stopped == 0s]
  flush: [{check: writes_stopped in 3s..18s, because: "at most the fault, and the flush that is under way at its end"}]
