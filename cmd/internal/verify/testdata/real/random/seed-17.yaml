name: seed-17
duration: 27s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 20}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 1
    version: "5.3"
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
    consumer: {pollNameServerInterval: 5000}
faults:
  - {at: 4481ms, duration: 12543ms, action: partition, selector: namesrv-1, clients: majority}
  - {at: 9037ms, duration: 11735ms, action: pause, selector: primary}
