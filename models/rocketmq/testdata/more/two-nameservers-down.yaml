# Follows NettyRemotingClient.getAndCreateNameserverChannelAsync.
name: two-nameservers-down
title: From 5.3, a poll tries only one NameServer
duration: 90s
streams:
  - {name: t, messageSize: 200B, partitions: 2,
     producers: [{rate: 20, send: sync}], consumers: [{count: 1}]}
systems:
  rocketmq: {model: rocketmq, version: "5.3", mode: controller, nameservers: 3}
faults:
  - {at: 10s, duration: 70s, action: kill, selector: primary+namesrv-1+namesrv-2}
expect:
  all:
    - {check: write_outage in 30s..61s, because: "the first poll goes to namesrv-2, and the next, 30 s later, to namesrv-3"}
