# DefaultMessageStore.shutdown sleeps 1 s in 4.9.7 and 3 s in 5.x, where PopBufferMergeService sleeps another 2 s. Each idle
# NettyEventExecutor adds up to 3 s: that of the VIP port unless a slave uses it, and in 5.3 that of the client. The boot adds 2 s,
# the other threads up to 0.6 s, and a VIP port that misses its last event 3 s.
name: shutdown-time
title: A graceful shutdown takes seconds
duration: 20s
workload: {producerRate: 20}
systems:
  v4: {model: rocketmq, version: "4.9", slaves: 0, boot: 2s, producer: {pollNameServerInterval: 500}}
  v5: {like: v4, version: "5.3"}
  with-slave: {like: v4, slaves: 1}
operations: [{at: 5s, do: restart, order: [broker-a-0]}]
expect:
  all: [lost == 0]
  v4: [write_outage in 3s..7100ms]
  v5: [write_outage in 7s..14100ms]
  with-slave: [write_outage in 3s..7100ms]
