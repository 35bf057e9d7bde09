name: dledger-disk-lost
title: A member of a DLedger group loses its disk and gets everything again from the leader
seed: 1
duration: 60s
workload: {producersPerTopic: 2, producerRate: 60, messageSize: 1KiB}
systems:
  dledger: {model: rocketmq, version: "4.9", mode: dledger, slaves: 2}
faults:
  - {name: disk, at: 5s, duration: 5s, action: wipe, selector: replica}
  - {name: crash, at: 20s, action: kill, selector: primary}
expect:
  dledger:
    - {check: lost == 0, because: two others had everything}
    - {check: writes_stopped < 38s, because: and the one that was filled again counts when the leader dies}
