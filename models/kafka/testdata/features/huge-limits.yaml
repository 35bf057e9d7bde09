name: huge-limits
title: Limits and timeouts beyond 32 bits
lesson: A limit that is too large for the protocol is never reached. It does not wrap around to a negative one.
duration: 5s
streams:
  - {name: t0, partitions: 2, producers: [{count: 1, rate: 100}], consumers: [{count: 2}]}
systems:
  kafka:
    version: "4.1"
    producer: {request.timeout.ms: 3000000000, delivery.timeout.ms: 3100000000}
    consumer: {max.poll.interval.ms: 3000000000, fetch.max.bytes: 3000000000}
expect:
  all: [acked == 500, delivered == acked, duplicates == 0]
