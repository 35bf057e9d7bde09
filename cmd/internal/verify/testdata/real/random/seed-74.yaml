name: seed-74
duration: 32s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 2
    version: "4.9"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 5000}
faults:
  - {at: 7508ms, duration: 17879ms, action: pause, selector: broker-a-0}
  - {at: 11766ms, duration: 8882ms, action: pause, selector: consumer-0}
