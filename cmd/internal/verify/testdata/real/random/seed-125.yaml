name: seed-125
duration: 38s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "5.5"
    producer: {pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
faults:
  - {at: 5075ms, duration: 12125ms, action: partition, selector: replica}
  - {at: 12243ms, duration: 15911ms, action: partition, between: [primary, producers]}
  - {at: 14279ms, duration: 17117ms, action: partition, between: [consumer-0, brokers]}
