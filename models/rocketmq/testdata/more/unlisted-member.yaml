# Follows RebalancePushImpl.messageQueueChanged. Only consumer-0 sends periodic heartbeats in time.
name: unlisted-member
title: A consumer that a restarted broker does not list drops its queues, and rejoins with the heartbeat that follows
duration: 60s
streams:
  - {name: t, partitions: 2, producers: [{rate: 20}],
     consumers: [{heartbeatBrokerInterval: 2000, rebalanceWaitInterval: 100000}, {heartbeatBrokerInterval: 100000, rebalanceWaitInterval: 2000}]}
systems:
  rocketmq: {version: "4.9", slaves: 0}
faults:
  - {at: 10s, duration: 2s, action: kill, selector: primary}
  - {at: 5s, duration: 50s, action: delay, between: [consumer-1, brokers], latency: 500ms}
expect:
  all:
    - {check: e2e_max <= 35s, because: "a pull on the closed connection takes up to 32 s, and its backoff 3 s"}
