name: seed-41
duration: 31s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    controllers: 3
    mode: controller
    nameservers: 1
    version: "5.5"
    broker: {controllerHeartBeatTimeoutMills: 4000}
    producer: {heartbeatBrokerInterval: 5000}
faults:
  - {at: 4469ms, duration: 20196ms, action: partition, selector: broker-a-0}
