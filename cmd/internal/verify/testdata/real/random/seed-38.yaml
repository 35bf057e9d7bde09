name: seed-38
duration: 30s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 30, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    brokerGroups: 2
    mode: classic
    nameservers: 2
    slaves: 0
    version: "4.9"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 8000}
faults:
  - {at: 4798ms, duration: 11554ms, action: partition, selector: broker-b-0, clients: majority}
  - {at: 13680ms, duration: 9902ms, action: pause, selector: broker-a-0}
