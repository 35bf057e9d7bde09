name: seed-62
duration: 35s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 30, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "4.9"
    producer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
faults:
  - {at: 8027ms, duration: 13759ms, action: kill, selector: primary}
  - {at: 16068ms, duration: 11542ms, action: client-crash, selector: consumer-0}
