name: seed-137
duration: 85s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 1, rate: 30, send: sync}], consumers: [{count: 2, process: 0ms, start: 64033ms}]}
systems:
  rocketmq:
    brokerGroups: 2
    mode: classic
    nameservers: 2
    slaves: 0
    version: "5.5"
    broker: {brokerRole: SYNC_MASTER}
    producer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 5000}
faults:
  - {at: 48694ms, duration: 2339ms, action: kill, selector: brokers, mode: all}
