# One dead broker blocks a synchronous producer, and two consumers then read the same queues.
name: synchronous-sender-blocks-all
duration: 90s
streams: [{name: orders, partitions: 4, producers: [{rate: 20, send: sync}], consumers: [{count: 2}]}]
systems: {rocketmq: {version: "4.9", brokerGroups: 2}}
faults: [{at: 15s, duration: 30s, action: power-loss, selector: master(a)}]
x-race:   # a consumer rebalances before the other has registered, and reads an offset before it is committed again
  - {harm: duplicate, rule: rocketmq.self-assigned}
  - {harm: duplicate, rule: harm.back-without-offsets}
x-must:
  - {harm: duplicate, rule: rocketmq.self-assigned}
  - {side: write, kind: down, entry: stands, head-of-line: true, rule: rocketmq.broker-still-listed, length: 30..}
  - {event: stands, text: "no working leader or master for broker-a"}
  - {harm: duplicate, rule: [harm.back-without-offsets, harm.lost-power], host: broker-a-0}
x-must-not:
  - {side: write, kind: down, entry: resumed, length: 30.., partitions: 5..}
