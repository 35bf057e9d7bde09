# An orderly queue waits for a message that fails. After maxReconsumeTimes, if that is set, a broker takes the message as a dead letter and
# the queue goes on.
name: orderly-failures
title: Orderly consumers that fail
seed: 1
duration: 60s
systems:
  no-limit: {model: rocketmq, version: "4.9", streams: [{name: t0, messageSize: 1KiB, partitions: 1, producers: [{rate: 5}], consumers: [{orderly: true, fail: 100%}]}]}
  pause: {like: no-limit, streams: [{name: t0, messageSize: 1KiB, partitions: 1, producers: [{rate: 20}], consumers: [{orderly: true, fail: 20%, suspendCurrentQueueTimeMillis: 30000}]}]}
  limit: {like: no-limit, streams: [{name: t0, messageSize: 1KiB, partitions: 1, producers: [{rate: 2}], consumers: [{orderly: true, fail: 50%, maxReconsumeTimes: 1, suspendCurrentQueueTimeMillis: 100}]}]}
  limit-5: {like: limit, version: "5.3"}
expect:
  all: [lost == 0, reordered == 0]
  no-limit: [delivered == 0]
  pause:
    - {check: read_outage >= 29s, because: "what is pulled meanwhile waits behind the message that failed"}
    - {check: late > 0, because: "the queue goes on after each pause, and its backlog outlasts the load"}
  limit:
    - {check: skipped in 20..40, because: "a quarter of 120 messages fails twice"}
  limit-5: [skipped in 20..40]
