# Follows ConsumerGroupInfo.updateChannel. After this pause a master of 5.3.3 listed the only consumer three times, which left it one of two queues.
name: closed-connection-is-member
duration: 150s
streams: [{name: orders, producers: [{rate: 5}], consumers: [{count: 1}]}]
systems: {rocketmq: {version: "5.3", brokerGroups: 2, slaves: 0}}
faults: [{at: 5s, duration: 100s, action: pause, selector: broker-a-0}]
x-race:   # the resumed master handles a heartbeat after the close of its connection, and the consumer asks it for the members
  - {side: read, kind: down, from: 105..}
x-must:
  - {side: read, kind: down, rule: rocketmq.broken-member-connection, host: consumer-0, partition: b/orders-0, to: ..236}   # 120 s, and a scan every 10 s
x-must-not:
  - {side: read, rule: rocketmq.queue-unassigned, for: 2..}
