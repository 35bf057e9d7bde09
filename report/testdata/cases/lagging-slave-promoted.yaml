# The old master keeps its log; the new one never had its end.
name: lagging-slave-promoted
duration: 140s
systems:
  rocketmq: {version: "4.3"}
streams: [{name: orders, partitions: 4, producers: [{rate: 100}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 35s, action: bandwidth, between: [broker-a-0, broker-a-1], rate: 400Kbit}, {at: 40s, permanent: true, action: stop, selector: broker-a-0}]
operations: [{at: 50s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 15s}]
x-view: result
x-must:
  - {harm: discarded, rule: rocketmq.lagging-slave-promoted, host: broker-a-1}
