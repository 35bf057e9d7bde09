name: seed-77
duration: 41s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 20, resend: unknown, send: sync}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 1
    version: "5.5"
    broker: {controllerHeartBeatTimeoutMills: 6000}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 8000}
faults:
  - {at: 7692ms, duration: 22557ms, action: partition, selector: broker-a-0}
  - {at: 15227ms, duration: 19719ms, action: partition, selector: namesrv-1, clients: majority}
