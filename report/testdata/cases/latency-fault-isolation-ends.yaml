# The producer returns to the paused broker again and again.
name: latency-fault-isolation-ends
duration: 70s
systems:
  rocketmq: {version: "5.3", brokerGroups: 2}
streams: [{name: t0, partitions: 2, producers: [{rate: 10, sendLatencyFaultEnable: true}], consumers: [{}]}]
faults: [{at: 10s, duration: 50s, action: pause, selector: broker-a-0}]
x-says:
  - "avoids it for only 10 s"
