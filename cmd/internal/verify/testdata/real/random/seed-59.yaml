name: seed-59
duration: 41s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 2
    version: "5.5"
    broker: {controllerHeartBeatTimeoutMills: 4000}
    producer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 8000}
    consumer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 5000}
faults:
  - {at: 5878ms, duration: 14898ms, action: partition, between: [consumer-0, brokers]}
  - {at: 11696ms, duration: 17351ms, action: pause, selector: broker-a-1}
  - {at: 16449ms, duration: 18196ms, action: partition, selector: controller-1, clients: majority}
