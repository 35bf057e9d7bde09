# Two thirds of the demand get through, so writes never stop, and only the queues behind the slow link are down.
name: queues-wait-in-a-slow-producer
duration: 60s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, broker: {brokerRole: SYNC_MASTER}, producer: {retryAnotherBrokerWhenNotStoreOK: true, sendMsgTimeout: 8000}}
streams: [{name: t, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 32}], consumers: [{count: 2}]}]
faults: [{at: 20s, duration: 30s, action: bandwidth, between: [broker-a-0, broker-a-1], rate: 64Kbit}]
x-must:
  - {side: write, rule: common.bandwidth-limit}
  - {metric: writes_stopped, value: 0}
x-must-not:
  - {kind: down, partitions: 5..}
