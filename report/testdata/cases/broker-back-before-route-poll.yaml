# The restart ends the wait, not the poll.
name: broker-back-before-route-poll
duration: 120s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams:
  - {name: ev, partitions: 2, producers: [{rate: 60, send: oneway}], consumers: [{count: 1}]}
faults: [{at: 20s, duration: 50s, action: disk-full, selector: broker-a-0, fill: 95%}, ]
operations: [{at: 45s, do: restart, order: [broker-b-0]}]
x-race:
  - {side: write, kind: down, from: 44..46}
x-must:
  - {side: write, kind: down, rule: rocketmq.route-to-failed-broker, host: broker-b-0}
x-must-not:
  - {side: write, kind: down, setting: producer.pollNameServerInterval}
