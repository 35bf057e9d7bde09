# Source: rabbit_classic_queue:deliver. A real 3.13.7 lost 148.
name: publishes-after-a-freeze
title: What waited in the socket of a frozen master also reaches the promoted mirror, and only later publishes are lost
duration: 70s
drain: {quiet: 40s}
streams:
  - name: q
    home: n1
    messageSize: 200B
    producers: [{at: n1, stay: true, count: 1, rate: 10}, {at: n2, count: 1, rate: 10}]
    consumers: [{at: n2, count: 1, prefetch: 10, start: drain}]
systems:
  rabbitmq:
    version: "3.13"
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 20, heartbeat: 10}
faults:
  - {at: 5s, duration: 30s, action: pause, selector: n1}
  - {at: 50s, duration: 2s, action: stop, selector: n1}
expect:
  rabbitmq:
    - violations == 0
    - {check: lost in 145..151, because: "n1 confirms alone from 35 s to 50 s, at 10 messages/s"}
