name: set-config
title: updateBrokerConfig holds at once where a broker reads a setting anew
seed: 1
duration: 70s
systems:
  changed: {model: rocketmq, version: "5.3", streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 4000}, producers: [{count: 2, rate: 10}], consumers: [{count: 1, process: 20ms, pullThresholdForQueue: 10}]}]}
  as-it-was: {like: changed}
operations:
  - {at: 2s, do: set-config, selector: replica, definition: {slaveReadEnable: true}, systems: [changed]}
faults:
  - {name: kill, at: 5s..6s, duration: 40s, action: kill, selector: primary}
expect:
  all: [lost == 0]
  changed: [{check: reads_stopped <= 33s, because: "the slave serves without a restart; the poll of the route takes 30 s at most"}]
  as-it-was: [{check: reads_stopped >= 42s, because: "40 s down and 3 s of boot; the slave refuses pulls"}]
