# Follows RebalanceService.run of 5.3.3.
name: rebalance-min-interval
title: A rebalance soon after another waits for rebalanceMinInterval
duration: 50s
streams: [{name: t, partitions: 3, producers: [{rate: 20}], consumers: [{count: 3}]}]
systems:
  rocketmq: {version: "5.3", consumer: {rebalanceMinInterval: 5000, rebalanceWaitInterval: 3600000}}
faults:
  - {at: 20s, permanent: true, action: client-crash, selector: consumer-0}
  - {at: 21s, permanent: true, action: client-crash, selector: consumer-1}
expect:
  all: [read_outage in 3500ms..4500ms]
