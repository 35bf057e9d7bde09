# The largest contribution to a backlog is named.
name: backlog-and-later-overload
duration: 130s
systems:
  rocketmq: {version: "5.3", mode: acting-master, brokerGroups: 2, broker: {slaveReadEnable: true}}
streams:
  - name: feed
    partitions: 2
    backlog: {messages: 2000}
    producers: [{rate: 50, send: sync}]
    consumers: [{count: 2, process: 25ms, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]
faults:
  - {at: 20s, duration: 60s, action: kill, selector: master(a)}
operations:
  - {at: 50s, do: restart-client, selector: consumers, took: 4s, pause: 5s}
x-must:
  - {side: read, rule: backlog.initial}
  - {side: read, rule: backlog.capacity, names: 40}
