# Follows RebalancePushImpl.messageQueueChanged.
name: group-returns
title: A consumer that takes over new queues sends a heartbeat
duration: 100s
streams:
  - {name: t, messageSize: 200B, partitions: 2,
     producers: [{rate: 20, send: sync}], consumers: [{count: 1}]}
systems:
  rocketmq: {model: rocketmq, version: "4.9", brokerGroups: 2, slaves: 0, producer: {pollNameServerInterval: 1000}, consumer: {pollNameServerInterval: 1000, heartbeatBrokerInterval: 100000, rebalanceWaitInterval: 500}}
faults:
  - {at: 10020ms, duration: 40s, action: kill, selector: broker-b-0}
expect:
  all:
    - {check: read_outage <= 10s, because: "a poll of 1 s, a backoff of 3 s, and some rebalances: each fails if it asks the restarted broker"}
