# One group is dead and the other one slow, so that sendLatencyFaultEnable has isolated both. Since 5.1.4 a retry takes a group that is
# isolated and answers; before it may take the dead one again.
name: latency-faults
title: Every group is isolated
seed: 3
duration: 40s
streams: [{name: t0, messageSize: 1KiB, partitions: 4, producers: [{rate: 100, sendLatencyFaultEnable: true}]}]
systems:
  v49: {model: rocketmq, version: "4.9", brokerGroups: 2, slaves: 0}
  v53: {like: v49, version: "5.3"}
faults:
  - {name: slow, at: 8s, duration: 30s, action: delay, between: [producer-0, broker-b-0], latency: 300ms}
  - {name: kill, at: 10s, duration: 28s, action: kill, selector: broker-a-0}
expect:
  v49: [acked < attempted]
  v53: [acked == attempted, write_availability >= 99%]
