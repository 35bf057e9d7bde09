# row: 7, B11
# A backlog keeps the consumers behind, so that there is something to read from the slave.
name: row-07-kill-async-master
title: One group with a slave, ASYNC_MASTER is killed and comes back
seed: 1
duration: 70s
systems:
  v49: {model: rocketmq, version: "4.9", streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 8000}, producers: [{count: 2, rate: 20}], consumers: [{count: 1, process: 10ms, pullThresholdForQueue: 10}]}]}
  v53: {like: v49, version: "5.3"}
  v53-slave-reads: {like: v53, broker: {slaveReadEnable: true}}
  v53-quirk-off: {like: v53, quirks: [-slave-rejects-pulls]}
faults:
  - {name: kill, at: 5s..6s, duration: 40s, action: kill, selector: primary}
expect:
  all:
    - {check: writes_stopped in 42.9s..56s, because: "as with 4.9, but 5.3 can register 10 s late"}
    - {check: lost == 0, because: the master kept its log and the slave what it had}
    - {check: elections == 0, because: nobody promotes a slave}
  v49:
    - {check: writes_stopped in 42.9s..46s, because: "40 s down and 3 s of boot; without a master in the route each send asks for it anew"}
    - {check: reads_stopped <= 33s, because: "the route without the master comes with the poll of every 30 s, then a retry of a second"}
  v53:
    - {check: reads_stopped in 42s..87s, because: "a 5.x slave refuses pulls without slaveReadEnable (PullMessageProcessor.rejectRequest); the master registers within 56 s, and a poll takes at most 30 s more"}
  v53-slave-reads:
    - {check: reads_stopped <= 33s, because: as with 4.9}
  v53-quirk-off:
    - {check: reads_stopped <= 33s, because: as with 4.9}
