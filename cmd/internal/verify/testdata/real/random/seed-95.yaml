name: seed-95
duration: 42s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 30}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    controllers: 3
    mode: controller
    nameservers: 1
    version: "5.5"
    broker: {controllerHeartBeatTimeoutMills: 4000}
    consumer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 3000}
faults:
  - {at: 5795ms, duration: 19217ms, action: kill, selector: broker-a-0}
  - {at: 13259ms, duration: 9066ms, action: pause, selector: broker-a-1}
  - {at: 20769ms, duration: 14984ms, action: client-crash, selector: consumer-0}
