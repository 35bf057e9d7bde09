name: seed-104
duration: 35s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 1, rate: 30, resend: unknown, send: sync}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 1
    version: "5.3"
    broker: {controllerHeartBeatTimeoutMills: 6000}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 8000}
faults:
  - {at: 5201ms, duration: 23065ms, action: partition, selector: broker-a-0}
  - {at: 13547ms, duration: 11888ms, action: partition, selector: broker-a-1}
