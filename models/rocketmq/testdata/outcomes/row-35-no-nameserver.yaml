# row: 35
name: row-35-no-nameserver
title: All NameServers are gone, then a master
seed: 1
duration: 80s
systems:
  v49: {model: rocketmq, version: "4.9", brokerGroups: 2, streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 5000}, producers: [{count: 2, rate: 10}], consumers: [{count: 1, process: 20ms, pullThresholdForQueue: 10}]}]}
faults:
  - {name: names, at: 5s, duration: 65s, action: kill, selector: namesrv, mode: all}
  - {name: master, at: 10s, duration: 50s, action: kill, selector: primary(a)}
expect:
  v49:
    - {check: writes_stopped <= 1s, because: "the route stays as it was; each send to the dead group fails at once and is tried on the other"}
    - {check: read_outage >= 50s, because: "the dead master is never taken out of the route, so that nobody reads from its slave"}
    - lost == 0
