# A frozen broker stores the sends that have timed out.
name: unknown-but-delivered
duration: 110s
workload: {producerRate: 10, producersPerTopic: 2}
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 1, broker: {brokerRole: SYNC_MASTER}}
faults:
  - {at: 10s, duration: 12s, every: 30s, times: 3, action: pause, selector: primary}
x-view: report
x-must:
  - {harm: unknown}
  - {text: "130 failed sends were delivered anyway"}
