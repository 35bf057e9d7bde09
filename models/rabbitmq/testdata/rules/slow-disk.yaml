# Only the process of the write-ahead log waits for the disk. The queue's leader stays, and commits what both others have.
name: slow-disk
duration: 40s
slo: 200ms # so that short interruptions count
workload: {producerRate: 200, messageSize: 256B}
systems:
  quorum: {model: rabbitmq, version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {name: slow, at: 10s, duration: 20s, action: disk-slow, selector: primary, ops: [write], latency: 10s}
expect:
  quorum: [elections == 0, writes_stopped == 0s, reads_stopped == 0s]
