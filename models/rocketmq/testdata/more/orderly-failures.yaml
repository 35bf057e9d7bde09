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
# The last pause outlasts the run, so no downtime has an upper bound. This fault only ends the phase in which the first pause must end.
faults: [{at: 33s, duration: 1s, action: delay, latency: 1ms, selector: consumers, systems: [pause]}]
withoutFaults: [no-limit, limit, limit-5]
expect:
  all: [lost == 0, reordered == 0]
  no-limit: [delivered == 0]
  pause:
    - {check: reads_stopped >= 29s, because: "what is pulled meanwhile waits behind the message that failed"}
    - {check: delivered_rate > 0, during: steady, because: "the queue goes on within 31 s of the warmup's end"}
  limit:
    - {check: skipped in 20..40, because: "a quarter of 120 messages fails twice"}
  limit-5: [skipped in 20..40]
