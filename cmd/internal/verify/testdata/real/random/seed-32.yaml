name: seed-32
duration: 36s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 30, send: sync}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 1
    version: "5.3"
    broker: {controllerHeartBeatTimeoutMills: 6000}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 3000}
faults:
  - {at: 6203ms, duration: 23767ms, action: partition, selector: broker-a-0}
