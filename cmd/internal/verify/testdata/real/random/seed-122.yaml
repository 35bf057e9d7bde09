name: seed-122
duration: 143s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    controllers: 1
    mode: controller
    nameservers: 1
    version: "5.5"
    broker: {controllerHeartBeatTimeoutMills: 6000}
    producer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 8000}
faults:
  - {at: 54420ms, duration: 9907ms, action: kill, selector: primary}
  - {at: 83762ms, duration: 11654ms, action: kill, selector: primary}
  - {at: 118173ms, duration: 11826ms, action: kill, selector: primary}
