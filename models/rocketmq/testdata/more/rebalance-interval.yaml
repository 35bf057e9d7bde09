# Follows RebalanceService.run.
name: rebalance-interval
title: The rebalance interval counts from the last rebalance
duration: 110s
streams:
  - {name: t, messageSize: 200B, partitions: 2,
     producers: [{rate: 20, send: sync}], consumers: [{count: 2, orderly: true}]}
systems:
  rocketmq: {model: rocketmq, version: "4.9"}
faults:
  - {at: 10s, permanent: true, action: client-crash, selector: consumer-0}
expect:
  all:
    - {check: read_outage in 59s..61s, because: "the crash starts a rebalance, and the lock expires 40 to 60 s later, before the third after it"}
