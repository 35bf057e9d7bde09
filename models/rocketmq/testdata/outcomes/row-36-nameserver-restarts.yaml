# row: 36
name: row-36-nameserver-restarts
title: The NameServer starts empty, groups register one after the other
seed: 1
duration: 120s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 2}
systems:
  v49: {model: rocketmq, version: "4.9", brokerGroups: 2, slaves: 0, nameservers: 1}
faults:
  - {name: names, at: 10s..40s, duration: 2s, action: kill, selector: namesrv-1}
expect:
  v49:
    - {check: writes_stopped <= 1s, because: "a route without a group makes producers skip it, one without any is not taken over"}
    - {check: read_outage <= 85s, because: "a partial route for at most 30 s, 30 s to the next poll, 20 s to the next rebalance"}
    - {check: duplicates <= 400, because: "queues that are given up and taken again go back to the last commit, 5 s at 12/s each"}
    - lost == 0
