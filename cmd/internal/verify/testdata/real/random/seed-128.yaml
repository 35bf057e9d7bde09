name: seed-128
duration: 136s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 30, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 2
    version: "5.5"
    broker: {brokerRole: SYNC_MASTER}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 5000}
faults:
  - {at: 49956ms, duration: 12114ms, action: kill, selector: primary}
  - {at: 80817ms, duration: 11146ms, action: kill, selector: primary}
  - {at: 114346ms, duration: 8617ms, action: kill, selector: primary}
