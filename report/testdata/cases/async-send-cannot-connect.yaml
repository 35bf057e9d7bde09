# Before 4.9.3, such a send is not retried on the other master.
name: async-send-cannot-connect
duration: 100s
systems:
  rocketmq: {version: "4.9.2", brokerGroups: 2, slaves: 0}
streams: [{name: t, partitions: 4, producers: [{rate: 50}], consumers: [{count: 1}]}]
faults: [{at: 15s, action: kill, selector: broker-a-0, duration: 50s}]
x-must:
  - {harm: failed, rule: rocketmq.route-to-failed-broker, count: 1..750}
