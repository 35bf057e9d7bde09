name: master-gone-for-good
duration: 100s
workload: {producerRate: 20}
systems:
  rocketmq: {version: "4.9.4", brokerGroups: 2, slaves: 1, broker: {brokerRole: ASYNC_MASTER, flushDiskType: ASYNC_FLUSH}}
faults:
  - {at: 20s, permanent: true, action: power-loss, selector: master(a)}
