# row: 67
name: row-67-client-without-nameserver
title: Clients lose their NameServers only, then a master dies
seed: 1
duration: 80s
systems:
  v49: {model: rocketmq, version: "4.9", streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 3000}, producers: [{count: 2, rate: 10}], consumers: [{count: 1, process: 20ms, pullThresholdForQueue: 10}]}]}
faults:
  - {name: cut, at: 3s, duration: 70s, action: partition, between: [producer-0+producer-1+consumer-0, namesrv], mode: all}
  - {name: kill, at: 20s, duration: 40s, action: kill, selector: primary}
expect:
  v49:
    - {check: writes_stopped in 42.9s..52s, because: "nothing stops before the kill; 40 s down and 3 s of boot, and the old route is still right"}
    - {check: reads_stopped >= 40s, because: "the clients never learn that the master is out of the route, so that they do not turn to the slave"}
    - lost == 0
