# row: 47, B14
name: row-47-queues-lost
title: ConsumeQueues are gone after a clean stop
seed: 1
duration: 50s
systems:
  all-queues: {model: rocketmq, version: "4.9", slaves: 0, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 50}], consumers: [{count: 1, start: drain}]}]}
  one-queue: {like: all-queues}
faults:
  - {name: stop, at: 10s, duration: 5s, action: stop, selector: broker-a-0}
  - {name: all, at: 13s, action: disk-corrupt, what: delete, path: "store/consumequeue/*/*/*", selector: broker-a-0, systems: [all-queues]}
  - {name: one, at: 13s, action: disk-corrupt, what: delete, path: "store/consumequeue/t0/0/*", selector: broker-a-0, systems: [one-queue]}
expect:
  all-queues:
    - {check: lost == 0, because: dispatch begins at the log's first byte when no queue has an entry}
  one-queue:
    - {check: lost in 200..850, because: "half of 50/s for 10 s: dispatch begins where the other queue ends, so that these are in the log and in no queue (#7355). If a record of that queue was the last one, the queue begins with blank entries, and a pull that meets one passes over the rest of its 800 entries (DefaultMessageStore.getMessage, rollNextFile)"}
    - {check: lost.corrupted-on-disk == lost, because: "the log has them, but the fault deleted their entries"}
