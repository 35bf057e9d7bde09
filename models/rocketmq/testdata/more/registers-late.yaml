# Follows NettyRemotingClient.start and BrokerOuterAPI.registerBrokerAll. On a real 5.5.1, writes were down for 33.9 s in one run, and for 23.2 s in another.
name: registers-late
title: From 5.1.1, a restarted slave can learn its master's address 10 s late
duration: 50s
drain: {quiet: 15s}
streams: [{name: orders, partitions: 4, producers: [{count: 1, rate: 30, send: sync}], consumers: [{count: 1}]}]
systems:
  rocketmq: {version: "5.5", mode: classic, boot: 3s, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}}
faults: [{at: 6s, duration: 20s, action: stop, selector: broker-a-1}]
expect:
  rocketmq:
    - {check: write_outage in 18s..37s, because: "the fault without the shutdown, the boot, and one or three retries of 5 s"}
