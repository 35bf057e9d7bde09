name: seed-23
duration: 32s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 20, resend: unknown, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    controllers: 3
    mode: controller
    nameservers: 1
    version: "5.5"
    broker: {controllerHeartBeatTimeoutMills: 4000}
    producer: {heartbeatBrokerInterval: 8000}
    consumer: {pollNameServerInterval: 3000}
faults:
  - {at: 5849ms, duration: 19581ms, action: partition, between: [broker-a-0, producers]}
  - {at: 7451ms, duration: 10696ms, action: kill, selector: broker-a-1}
