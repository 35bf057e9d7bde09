# The failover has its own incidents, and does not explain why single messages are late.
name: half-messages-and-failover
duration: 120s
systems:
  rocketmq: {version: "5.3", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true}}
streams:
  - {name: pay, partitions: 2, producers: [{count: 2, rate: 40, send: sync, sendMessageInTransaction: true, sendUnknownRate: 0.05}], consumers: [{count: 2}]}
faults:
  - {at: 33s, duration: 30s, action: kill, selector: primary}
operations:
  - {at: 30s, do: restart-client, selector: producers, took: 5s, pause: 3s}
x-must:
  - {side: read, rule: rocketmq.undecided-transaction, setting: broker.transactionCheckInterval}
x-must-not:
  - {rule: client.consumers-catching-up}
  - {text: "further waits"}
