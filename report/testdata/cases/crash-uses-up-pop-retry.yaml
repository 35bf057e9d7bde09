# A pop that the application never saw counts as an attempt.
name: crash-uses-up-pop-retry
duration: 15s
systems:
  rocketmq: {version: "5.3", broker: {defaultMessageRequestMode: POP}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{clientRebalance: false, process: 200ms, poison: 20%, maxReconsumeTimes: 1, popInvisibleTime: 20000}]}]
faults: [{at: 8s, duration: 2s, action: client-crash, selector: consumer-0}]
x-must:
  - {harm: skipped, by: maxReconsumeTimes=1, rule: harm.not-guaranteed}
x-must-not:
  - {rule: harm.retry-pending}
  - {harm: waiting}
