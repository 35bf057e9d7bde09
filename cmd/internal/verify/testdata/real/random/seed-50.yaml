name: seed-50
duration: 27s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 20}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 1
    version: "5.3"
    broker: {allAckInSyncStateSet: true, controllerHeartBeatTimeoutMills: 6000}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 8000}
    consumer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 8000}
faults:
  - {at: 6491ms, duration: 12683ms, action: pause, selector: broker-a-0}
  - {at: 9532ms, duration: 11276ms, action: partition, selector: controller-1, clients: majority}
