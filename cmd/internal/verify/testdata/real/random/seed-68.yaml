name: seed-68
duration: 31s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 1, rate: 20, resend: unknown}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 2
    version: "5.3"
    broker: {controllerHeartBeatTimeoutMills: 4000}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
faults:
  - {at: 3738ms, duration: 21067ms, action: partition, selector: broker-a-0}
  - {at: 5510ms, duration: 10957ms, action: pause, selector: namesrv-1}
