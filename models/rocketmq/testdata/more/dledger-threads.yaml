# DLedgerEntryPusher has an EntryDispatcher thread for each follower.
name: dledger-threads
title: More DLedger followers cost little, as each has its own thread
duration: 300ms
warmup: 100ms
hardware: nvme
systems:
  three: {model: rocketmq, version: "5.3", mode: dledger}
  five: {like: three, slaves: 4}
streams: [{name: t, partitions: 8, producers: [{rate: max, send: sync, maxInFlight: 256}], consumers: [{consumeThreadMin: 20}]}]
expect:
  five: [throughput > 0.85 * three.throughput] # one thread for all would halve it
