# The first consumer holds hundreds of pulled messages of each queue when it gives two of them up.
name: dropped-queue
title: A consumer does not process the pulled messages of a queue that it has given up
duration: 20s
streams: [{name: t0, partitions: 4, producers: [{rate: 100}], consumers: [{process: 50ms}, {process: 50ms, start: 10s}]}]
systems:
  rocketmq: {version: "4.9", slaves: 0}
expect:
  rocketmq:
    - {check: duplicates <= 10, because: "only the message in the listener, and those since the last commit, are processed twice"}
    - {check: skipped == 0, because: "the new owner starts at the first message that was not processed"}
