# Follows PullMessageService.run and NettyRemotingClient.createChannel. A real 4.9 consumer had a median delay of 4.2 s.
name: pull-thread
title: Before 5.3, the connects to an unreachable broker hold up the pulls from a healthy one
duration: 60s
drain: {quiet: 35s}
streams:
  - {name: t, messageSize: 200B, partitions: 4,
     producers: [{count: 1, rate: 40, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 2
    slaves: 0
    nameservers: 1
    producer: {sendLatencyFaultEnable: true}
    consumer: {heartbeatBrokerInterval: 8000}
  v53: {like: rocketmq, version: "5.3"}
faults:
  - {at: 4s, duration: 54s, action: partition, between: [broker-b-0, producers+consumers+namesrv-1]}
expect:
  rocketmq:
    - {check: delivered_rate >= 14, during: fault, because: "five queues take turns, two for each connect of 3 s, so each of four gets 32 messages within 9 s"}
    - {check: read_outage > 2 * write_outage, because: "the producer waits for one connect, and a queue for more than two"}
    - {check: e2e_p50 >= 1500ms, because: "most messages wait for at least half a connect"}
  v53:
    - {check: late_deliveries == 0, because: "a pull does not wait for its connect"}
