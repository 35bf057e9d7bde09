# Once it is evicted, the connections of the former owner do not matter.
name: rebalance-after-cut-off-owner
duration: 100s
systems:
  kafka: {version: "2.8", coordination: zookeeper}
streams: [{name: t, partitions: 2, producers: [{rate: 100, keys: 20}], consumers: [{count: 2, process: 15ms, enable.auto.commit: false}]}]
faults: [{at: 20s, action: reset, between: [consumer-0, brokers], duration: 25s}]
x-must:
  - {side: read, rule: kafka.rebalance-heartbeat, setting: consumer.heartbeat.interval.ms}
x-must-not:
  - {side: read, rule: common.connections-refused}
