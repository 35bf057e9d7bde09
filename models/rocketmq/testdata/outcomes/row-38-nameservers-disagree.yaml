# row: 38, B24
name: row-38-nameservers-disagree
title: One NameServer is cut off from one broker
seed: 1
duration: 330s
systems:
  v49: {model: rocketmq, version: "4.9", brokerGroups: 2, slaves: 0, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 1, rate: 10, route: each}], consumers: [{count: 1, at: namesrv-1, stay: true}, {count: 1, at: namesrv-2, stay: true}]}]}
faults:
  - {name: cut, at: 5s, duration: 240s, action: partition, between: [broker-a-0, namesrv-2]}
expect:
  v49:
    - {check: read_outage in 60s..260s, because: "one consumer divides four queues, the other two: from the expiry after 90 to 120 s and the poll of 30 s until the heal one queue has no owner"}
    - {check: lost == 0, because: the messages wait}
