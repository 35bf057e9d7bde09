name: boot-merges-sides
title: A node that boots into a split cluster makes one side's master unreachable
duration: 50s
drain: {quiet: 15s}
streams: [{name: q, home: n2, producers: [{at: n2, rate: 10}], consumers: [{at: n2}]}]
systems:
  subscribed:
    model: rabbitmq
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    policy: {ha-mode: all, ha-sync-mode: automatic}
  reads-later:
    like: subscribed
    streams: [{name: q, home: n2, producers: [{at: n2, rate: 10}], consumers: [{at: n2, start: drain}]}]
faults:
  - {at: 2s, duration: 26s, action: stop, selector: n1}
  - {at: 6s, duration: 16s, action: partition, between: [n2, n3]}
