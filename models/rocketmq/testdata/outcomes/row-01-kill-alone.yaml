# row: 1
# Reads come back later than the row says in 4.x: a pull that hangs on a connection closed with FIN waits out
# its 30 s, and a broker that started anew refuses pulls of groups whose heartbeat (each 30 s) it has not had
# (PullMessageProcessor.processRequest, SUBSCRIPTION_NOT_EXIST). Clients from 5.1.4 on do neither.
name: row-01-kill-alone
title: One group without a slave, the process is killed and starts again
seed: 1
duration: 50s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 200, consumersPerTopic: 1}
systems:
  v43: {model: rocketmq, version: "4.3", slaves: 0}
  v49: {like: v43, version: "4.9"}
  v53: {like: v43, version: "5.3"}
  pool: {like: v49, broker: {transientStorePoolEnable: true}, streams: [{name: t0, topic: {}, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 200}], consumers: [{count: 1, start: drain}]}]}
faults:
  - {name: kill, at: 10s..12s, duration: 5s, action: kill, selector: primary}
expect:
  all:
    - {check: writes_stopped in 7.9s..9.5s, because: 5 s down and 3 s of boot; then clients that kept the old route connect at once}
    - stranded == 0
  v43: [lost == 0, duplicates == 0]
  v49:
    - {check: lost == 0, because: mapped pages belong to the operating system}
    - {check: reads_stopped <= 41s, because: "8 s without a broker if a message waited at the kill; 30 s of a pull in vain and a second of the scan are over by then or soon, and the next heartbeat is 30 s later at most"}
    - duplicates == 0
  v53:
    - lost == 0
    - {check: reads_stopped <= 11s, because: "8 s without a broker if a message waited at the kill; then a retry each second, and a new connection is greeted"}
  pool:
    - {check: lost.process-buffer == lost, because: nothing else is lost with a process}
    - {check: lost <= 60, because: "200 ms x 200/s, and fewer than 16 KiB on top of what is being written"}
