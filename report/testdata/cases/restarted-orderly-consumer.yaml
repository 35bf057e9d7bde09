name: restarted-orderly-consumer
duration: 20s
systems:
  rocketmq: {version: "5.3"}
streams:
  - {name: t, partitions: 2, producers: [{rate: 4}], consumers: [{orderly: true}]}
faults:
  - {at: 5s, duration: 2s, action: client-crash, selector: consumer-0}
expect: {rocketmq: [read_outage > 40s]}
x-view: result
x-must:
  - {side: read, rule: rocketmq.lock-of-stopped-consumer, setting: broker.rebalanceLockMaxLiveTime}
