# A real client does gain from sendLatencyFaultEnable here, so the report must not deny that.
name: latency-fault
duration: 150s
systems:
  rocketmq: {version: "5.5", brokerGroups: 2, producer: {sendLatencyFaultEnable: true}}
streams:
  - {name: t, partitions: 4, producers: [{rate: 20, send: sync}], consumers: [{count: 1}]}
faults:
  - {at: 20s, duration: 70s, action: power-loss, selector: master(a)}
x-must:
  - {side: write, rule: rocketmq.broker-still-listed}
x-must-not:
  - {event: stands, names: sendLatencyFaultEnable}
  - {event: resumed, names: sendLatencyFaultEnable}
  - {event: impaired, names: sendLatencyFaultEnable}
