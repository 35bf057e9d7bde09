name: seed-101
duration: 39s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 1
    version: "5.5"
    broker: {brokerRole: SYNC_MASTER}
    producer: {pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 8000}
faults:
  - {at: 8660ms, duration: 16798ms, action: stop, selector: broker-a-0}
