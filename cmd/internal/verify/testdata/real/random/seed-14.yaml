name: seed-14
duration: 35s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 30}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 1
    version: "5.3"
    broker: {controllerHeartBeatTimeoutMills: 4000}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 8000}
    consumer: {pollNameServerInterval: 3000}
faults:
  - {at: 6317ms, duration: 14665ms, action: pause, selector: broker-a-0}
  - {at: 9227ms, duration: 12122ms, action: kill, selector: namesrv-1}
