name: seed-5
duration: 32s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 30}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    controllers: 3
    mode: controller
    nameservers: 2
    version: "5.5"
    broker: {controllerHeartBeatTimeoutMills: 4000}
    producer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
faults:
  - {at: 4055ms, duration: 19871ms, action: partition, selector: broker-a-0}
  - {at: 9747ms, duration: 15970ms, action: partition, selector: namesrv-1}
