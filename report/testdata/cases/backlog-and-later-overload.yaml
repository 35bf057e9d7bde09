# The initial backlog is gone long before the lag ends.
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
x-says:
  - "the run starts with a backlog of 2,000 messages"
  - "from 37.5 s to 100.6 s, about 50 messages/s arrive"
  - "can process only 40"
