name: topic-on-one-group
title: A topic that one of two broker groups has, because somebody said so or because few sent to it at first
seed: 1
duration: 125s
systems:
  both: {model: rocketmq, version: "4.9", brokerGroups: 2, slaves: 0, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{rate: [{from: 0s, rate: 0.04}, {from: 60s, rate: 20}]}], consumers: [{}]}]}
  told: {like: both, home: broker-a-0}
  automatic: {like: both, streams: [{name: t0, messageSize: 1KiB, producers: [{rate: [{from: 0s, rate: 0.04}, {from: 60s, rate: 20}], declare: never}], consumers: [{}]}]}
  forbidden: {like: automatic, broker: {autoCreateTopicEnable: false}}
faults:
  - {name: a, at: 65s, duration: 8s, action: kill, selector: master(a)}
  - {name: b, at: 110s, duration: 8s, action: kill, selector: master(b)}
expect:
  all: [lost == 0]
  both:
    - {check: writes_stopped <= 1s, because: "the other group takes the messages"}
  told:
    - {check: writes_stopped >= 8s, because: "queues are not copied to the other group"}
  automatic:
    - {check: writes_stopped >= 8s, because: "the group that got the first message created the topic, and the route names no other"}
    - {check: "e2e_max in 1s..60s", because: "consumers hear of a new topic with their next poll of the route"}
  forbidden:
    - {check: acked == 0, because: "there is no template to take a route from"}
