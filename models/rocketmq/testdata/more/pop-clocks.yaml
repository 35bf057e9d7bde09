# Pop consumption compares the clocks of brokers and consumers: who differs by more than popInvisibleTime or the 15 s that a
# pop may be held gets nothing.
name: pop-clocks
title: The clock of a broker or a consumer is wrong for 30 s
seed: 1
duration: 90s
slo: 200ms # so that short interruptions count
drain: {quiet: 10m} # a message that fails several times waits for minutes
systems:
  broker-behind: {model: rocketmq, version: "5.3", broker: {defaultMessageRequestMode: POP}, consumer: {clientRebalance: false, popInvisibleTime: 10000}, streams: [{name: t0, messageSize: 1KiB, partitions: 4, producers: [{count: 1, rate: 100}], consumers: [{count: 2, fail: 5%}]}]}
  broker-ahead: {like: broker-behind}
  consumer-behind: {like: broker-behind}
faults:
  - {name: behind, at: 20s, duration: 30s, action: clock-jump, by: -30s, selector: broker-a-0, systems: [broker-behind]}
  - {name: ahead, at: 20s, duration: 30s, action: clock-jump, by: 30s, selector: broker-a-0, systems: [broker-ahead]}
  - {name: client, at: 20s, duration: 30s, action: clock-jump, by: -30s, selector: consumer-0, systems: [consumer-behind]}
expect:
  all: [lost == 0, skipped == 0]
  broker-behind: [{check: reads_stopped >= 29s, because: "to consumers every message has been invisible for too long (ConsumeMessagePopConcurrentlyService.isPopTimeout)"}]
  broker-ahead: [{check: reads_stopped >= 29s, because: "to the broker every pop is over when it comes (PopMessageRequestHeader.isTimeoutTooMuch)"}]
  consumer-behind: [{check: reads_stopped == 0s, because: "the other consumer gets the messages"}]
