name: seed-89
duration: 95s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 0ms, start: 74543ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "5.3"
    producer: {heartbeatBrokerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 8000}
faults:
  - {at: 58711ms, duration: 2832ms, action: kill, selector: brokers, mode: all}
