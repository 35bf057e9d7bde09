# DefaultMessageStore.shutdown sleeps 1 s in 4.9.7 and 3 s in 5.x, where PopBufferMergeService sleeps another 2 s. With the
# end of the JVM, real stops took 4.4 to 5.2 s (4.9.7) and 8.8 s (5.5.1). The boot adds 2 s.
name: shutdown-time
title: A graceful shutdown takes seconds
duration: 20s
workload: {producerRate: 20}
systems:
  v4: {model: rocketmq, version: "4.9", slaves: 0, boot: 2s, producer: {pollNameServerInterval: 500}}
  v5: {like: v4, version: "5.3"}
operations: [{at: 5s, do: restart, order: [broker-a-0]}]
expect:
  all: [lost == 0]
  v4: [write_downtime in 5400ms..8500ms]
  v5: [write_downtime in 9400ms..12500ms]
