# Up to 5.3.1 an orderly consumer asks for a queue's lock even if it broadcasts, so that others get the queue
# only when the lock has run out (#8772). Each locks one queue after the other, so two that start together
# may get some queues each, and neither reads the rest.
name: orderly-broadcasting
title: Consumers that broadcast in order lock each other out
seed: 1
duration: 30s
systems:
  v49: {model: rocketmq, version: "4.9", streams: [{name: t0, messageSize: 1KiB, partitions: 4, producers: [{count: 1, rate: 50}], consumers: [{count: 2, orderly: true, messageModel: BROADCASTING}]}]}
  v53: {like: v49, version: "5.3"}
expect:
  all: [lost == 0, "delivered == acked"]
  v49: [read_outage >= 20s, skipped == acked]
  v53: [read_outage == 0s, skipped == 0]
