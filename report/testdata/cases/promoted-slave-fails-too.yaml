# The second outage is that of the promoted slave.
name: promoted-slave-fails-too
duration: 100s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 10s, permanent: true, action: kill, selector: broker-a-0},{at: 60s, duration: 20s, action: kill, selector: broker-a-1}]
operations: [{at: 12s, do: promote-slave, selector: broker-a-1, took: 1s}]
x-must:
  - {side: write, rule: rocketmq.manual-promotion, host: broker-a-1}
  - {side: write, rule: [rocketmq.no-broker-left, common.server-down], host: broker-a-1}
