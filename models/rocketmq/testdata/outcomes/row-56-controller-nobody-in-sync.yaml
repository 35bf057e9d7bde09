# row: 56
name: row-56-controller-nobody-in-sync
title: the only member of the SyncStateSet dies
seed: 1
duration: 120s
streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 100}], consumers: [{count: 1, start: drain}]}]
systems:
  clean: {model: rocketmq, version: "5.3", mode: controller, slaves: 1}
  unclean: {like: clean, broker: {enableElectUncleanMaster: true}}
faults:
  - {name: behind, at: 5s, duration: 50s, action: partition, between: [replica, primary], port: replication}
  - {name: kill, at: 40s..42s, duration: 40s, action: kill, selector: primary}
expect:
  clean:
    - {check: lost == 0, because: "the slave is not in the set: nobody is master until the old one is back"}
    - {check: writes_stopped in 40s..80s, because: "40 s, its start, and the poll of the route"}
  unclean:
    - {check: elections >= 1, because: "the slave is elected all the same"}
    - {check: lost >= 2000, because: "it misses what was sent in the 35 s since it was cut off"}
    - writes_stopped <= 31s
