# Follows MQClientInstance.startScheduledTask. Two runs of RocketMQ 5.3.3 lost 98 and 102 messages.
name: overdue-poll
title: A route poll that fell due during a timeout goes to the next NameServer at once
duration: 31s
drain: {quiet: 18s}
streams: [{name: t, partitions: 1, producers: [{rate: 20, at: namesrv-1}], consumers: [{start: drain}]}]
systems:
  rocketmq:
    version: "5.3"
    mode: controller
    controllers: 1
    nameservers: 2
    broker: {controllerHeartBeatTimeoutMills: 4000}
    producer: {pollNameServerInterval: 3000}
faults:
  - {at: 3738ms, duration: 21s, action: partition, selector: broker-a-0}
  - {at: 5510ms, duration: 11s, action: pause, selector: namesrv-1}
expect:
  all:
    - {check: lost in 90..170, because: "the producer leaves the old master within a poll and a timeout, 3 s each, of the pause"}
