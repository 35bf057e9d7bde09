# Follows MQClientInstance.startScheduledTask and RemoteBrokerOffsetStore.persistAll.
name: commits-delay-route
title: Before 5.3, the commits to an unreachable broker delay the consumer's route poll
duration: 70s
drain: {quiet: 40s}
streams:
  - {name: t, messageSize: 200B, partitions: 32,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    version: "4.9"
    mode: dledger
    nameservers: 1
    producer: {pollNameServerInterval: 2000}
    consumer: {pollNameServerInterval: 2000, heartbeatBrokerInterval: 3000, persistConsumerOffsetInterval: 1000}
  v53: {like: rocketmq, version: "5.3"}
faults:
  - {at: 21s, duration: 48s, action: partition, selector: primary, clients: majority}
expect:
  rocketmq:
    - {check: read_outage >= 30s, because: "one turn of 32 queues takes 16 connects of 3 s, and begins before the election ends"}
  v53:
    - {check: read_outage <= 13s, because: "a poll, a heartbeat before it, a connect and the backoff"}
