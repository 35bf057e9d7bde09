# row: 59
name: row-59-acting-master
title: a slave acts for a master that is gone
seed: 1
duration: 100s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  acting: {model: rocketmq, version: "5.3", mode: acting-master, slaves: 1, broker: {slaveReadEnable: true}}
  silent: {like: acting}
  classic: {like: acting, mode: classic}
faults:
  - {name: kill, at: 10s..12s, duration: 60s, action: kill, selector: primary, systems: [acting, classic]}
  - {name: power, at: 10s..12s, duration: 30s, action: power-loss, selector: primary, crash: none, systems: [silent]}
expect:
  all:
    - lost == 0
    - {check: elections == 0, because: nobody is promoted}
  acting:
    - {check: writes_stopped in 60s..100s, because: "the group has no write permission until its master is back; it registers when a slave is connected and its offsets are taken back, and clients poll"}
    - {check: duplicates <= 40, because: "the master takes over the offsets that the slave was told"}
  silent:
    - writes_stopped in 55s..100s
