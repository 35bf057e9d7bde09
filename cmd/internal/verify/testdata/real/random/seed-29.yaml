name: seed-29
duration: 43s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 2, rate: 30, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    brokerGroups: 2
    mode: classic
    nameservers: 1
    slaves: 0
    version: "5.5"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 3000}
faults:
  - {at: 7091ms, duration: 13595ms, action: stop, selector: broker-a-0}
  - {at: 14518ms, duration: 17056ms, action: partition, selector: broker-b-0, clients: majority}
  - {at: 17392ms, duration: 19066ms, action: pause, selector: namesrv-1}
