name: order-topic-keeps-its-queues
duration: 15s
systems: {rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0, topic: {order: true}}}
streams: [{name: orders, producers: [{rate: 10, send: sync, keys: 8}]}]
faults: [{at: 3s, duration: 5s, action: kill, selector: broker-a-0}]
x-must:
  - {side: write, rule: rocketmq.order-topic, setting: topic.order}
x-must-not:
  - {rule: rocketmq.route-frozen}
  - {rule: rocketmq.route-to-failed-broker}
