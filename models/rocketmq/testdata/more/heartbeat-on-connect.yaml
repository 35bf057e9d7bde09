# Follows MQClientInstance.onChannelActive@5.2.0. Half of the sends go to the frozen master, 250 in all. An older client closes its
# connection only when a periodic heartbeat times out, so nearly all of them have used up their time by then.
name: heartbeat-on-connect
title: From 5.2 a producer sends a heartbeat on each new connection, whose timeout has the pending sends retried on the other group
duration: 110s
streams: [{name: t, producers: [{count: 3, rate: 5}], consumers: [{count: 1}]}]
systems:
  rocketmq-5.1: {model: rocketmq, version: "5.1.4", brokerGroups: 2, slaves: 0}
  rocketmq-5.3: {like: rocketmq-5.1, version: "5.3"}
faults:
  - {at: 5s, duration: 100s, action: pause, selector: broker-a-0}
expect:
  all: [lost == 0]
  rocketmq-5.1:
    - {check: failed_sends in 200..270, because: "only the sends of 3 s in every 30 s are retried"}
  rocketmq-5.3:
    - {check: failed_sends in 40..150, because: "all fail until the first periodic heartbeat, then one for each connection; 106 and 119 on 5.3.3"}
    - {check: duplicates in 100..210, because: "the resumed master stores what was retried; 145 and 127 on 5.3.3"}
