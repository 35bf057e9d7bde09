# One producer stays cut off from the new leader.
name: failover-and-cut-off-producer
duration: 90s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}
streams: [{name: t, partitions: 3, producers: [{count: 2, rate: 30}], consumers: [{count: 2, process: 10ms}]}]
faults: [{at: 15s, duration: 30s, action: kill, selector: broker-1}, {at: 20s, duration: 30s, action: partition, between: [producer-1, broker-2]}]
x-race:
  - {side: write, kind: down, entry: stands} # the partition that the crash stalls gets broker-2 as its leader
x-must:
  - {side: write, kind: down, entry: stands, from: 14..16, length: 7..12}
  - {side: write, kind: down, rule: common.network-partition, length: 35..}
