# RocketMQ reads these only as system properties.
name: jvm-properties
duration: 120s
systems:
  rocketmq: {version: "5.3"}
streams:
  - {name: t, partitions: 2, producers: [{rate: 5}], consumers: [{orderly: true, count: 2}]}
faults:
  - {at: 22s, duration: 90s, action: client-crash, selector: consumer-0}
x-fix: true
x-view: report
x-golden: true
x-must:
  - {fix: read_downtime, setting: broker.rebalanceLockMaxLiveTime=15000}
  - {text: "-Drocketmq.broker.rebalance."}
