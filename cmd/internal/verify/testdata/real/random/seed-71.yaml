name: seed-71
duration: 36s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 20}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 1
    version: "5.3"
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 8000}
    consumer: {heartbeatBrokerInterval: 8000}
faults:
  - {at: 7156ms, duration: 15782ms, action: stop, selector: primary}
