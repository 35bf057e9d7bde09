name: seed-53
duration: 42s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "5.3"
    producer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 5000}
    consumer: {pollNameServerInterval: 8000}
faults:
  - {at: 3476ms, duration: 15174ms, action: pause, selector: replica}
  - {at: 11865ms, duration: 8481ms, action: pause, selector: primary}
  - {at: 17039ms, duration: 18450ms, action: partition, between: [consumer-0, brokers]}
