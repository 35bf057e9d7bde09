# row: 33
name: row-33-consumer-gone
title: One of two consumers is gone
seed: 1
duration: 180s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 2}
systems:
  crash: {model: rocketmq, version: "4.9", slaves: 0}
  silence: {like: crash}
faults:
  - {name: killed, at: 8s..9s, duration: 165s, action: client-crash, selector: consumer-0, systems: [crash]}
  - {name: powerless, at: 8s..9s, duration: 165s, action: power-loss, selector: consumer-0, systems: [silence]}
expect:
  all:
    - lost == 0
    - {check: duplicates <= 140, because: "5 s of progress that was not committed, at 10/s of each queue, when it goes and when it returns"}
  crash:
    - {check: read_outage <= 1s, because: a closed connection makes the broker tell the group at once}
  silence:
    - {check: read_outage in 85s..135s, because: "the broker drops a client 120 s after its last heartbeat, which is up to 30 s old, with a look each 10 s"}
