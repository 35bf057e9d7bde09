name: seed-2
duration: 32s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 20}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 2
    version: "4.9"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 5000}
faults:
  - {at: 4142ms, duration: 19031ms, action: pause, selector: broker-a-0}
  - {at: 5893ms, duration: 19422ms, action: pause, selector: broker-a-1}
