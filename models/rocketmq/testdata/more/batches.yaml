# A batch is one request, one wait for the disk and one record for each message. The application waits for
# 10 ms: of sixteen messages that are due 2.5 ms apart four come together.
name: batches
title: Batches of the application and of the library
seed: 1
duration: 20s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 1, producerRate: 400, consumersPerTopic: 1}
systems:
  single: {model: rocketmq, version: "4.9", broker: {brokerRole: SYNC_MASTER, flushDiskType: SYNC_FLUSH}}
  v49: {like: single, producer: {batchSize: 16}}
  dledger: {like: v49, mode: dledger, broker: {flushDiskType: SYNC_FLUSH}}
  pairs: {like: single, producer: {batchSize: 2}}
  v53: {like: single, version: "5.3", producer: {autoBatch: true}}
  v53-off: {like: v53, producer: {autoBatch: false}}
faults:
  - {name: kill, at: 8s, duration: 2s, action: kill, selector: primary}
expect:
  all: [lost == 0, corrupted == 0, phantom == 0, violations == 0, reordered == 0]
  single:
    - {check: p50 in 2ms..4ms, because: "a sync takes 2 ms, a way to the slave and back 0.5 ms"}
  v49:
    - {check: fsyncs <= 0.6 * single.fsyncs, because: "a quarter of the syncs for messages; those for queues are the same"}
    - {check: p50 in 7ms..14ms, because: "the messages of a batch wait 10, 7.5, 5 and 2.5 ms, then 3 ms for the disk and the slave"}
  pairs:
    - {check: fsyncs <= 0.8 * single.fsyncs, because: "half of the syncs for messages"}
    - {check: p50 in 2ms..7ms, because: "the first of two waits 2.5 ms, the second not at all"}
  v53:
    - {check: fsyncs <= 0.6 * v53-off.fsyncs, because: "four to six messages a batch"}
    - {check: p50 in 7ms..15ms, because: "batchMaxDelayMs 10 ms, seen by a guard that looks every 5 ms, less half of it"}
  v53-off: [p50 in 2ms..4ms]
