name: seed-131
duration: 47s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 30, send: sync}], consumers: [{count: 1, process: 10ms}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 1
    version: "5.5"
    broker: {controllerHeartBeatTimeoutMills: 6000}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
faults:
  - {at: 7339ms, duration: 19000ms, action: pause, selector: broker-a-0}
  - {at: 13535ms, duration: 19678ms, action: kill, selector: broker-a-1}
  - {at: 16626ms, duration: 12692ms, action: partition, selector: controller-1, clients: majority}
