# row: 64
name: row-64-producer-cut-off
title: A producer is cut off from everything
seed: 1
duration: 60s
slo: 200ms # so that short interruptions count
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  v49: {model: rocketmq, version: "4.9", brokerGroups: 2, slaves: 0}
faults:
  - {name: cut, at: 10s, duration: 20s, action: partition, selector: producer-0}
expect:
  v49:
    - {check: write_outage of producer-0 in 19s..27s, because: "20 s of the cut and a connect of 3 s"}
    - {check: write_outage of producer-1 == 0s, because: it is not concerned}
    - {check: lost == 0, because: nothing was acked}
    - {check: unknown >= 100, because: "50/s time out one after the other, or are refused when there is no connection"}
