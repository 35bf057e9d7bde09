# A pop waits neither for a heartbeat nor for the route poll.
name: pop-needs-no-heartbeat
duration: 130s
systems:
  rocketmq: {version: "5.3", brokerGroups: 2, broker: {defaultMessageRequestMode: POP}}
streams:
  - {name: jobs, partitions: 2, producers: [{rate: 40, send: sync}], consumers: [{count: 3, clientRebalance: false, popInvisibleTime: 20000, process: 20ms}]}
faults:
  - {at: 20s, duration: 40s, action: pause, selector: consumer-2}
operations:
  - {at: 30s, do: restart, order: [broker-a-0, broker-b-0], wait: ready, pause: 10s}
x-race:
  - {side: read, rule: rocketmq.pull-backoff}
x-must:
  - {side: read, rule: rocketmq.pull-backoff, setting: consumer.pullTimeDelayMillsWhenException}
x-must-not:
  - {side: read, names: heartbeatBrokerInterval}
  - {side: read, names: pollNameServerInterval}
