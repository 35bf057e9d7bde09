name: seed-8
duration: 28s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "4.9"
    producer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 8000}
faults:
  - {at: 4339ms, duration: 11941ms, action: client-crash, selector: consumer-0}
  - {at: 10849ms, duration: 10540ms, action: partition, selector: primary}
