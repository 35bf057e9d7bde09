name: seed-98
duration: 141s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 30, resend: unknown, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "4.9"
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 3000}
faults:
  - {at: 59236ms, duration: 8191ms, action: kill, selector: primary}
  - {at: 88085ms, duration: 8136ms, action: kill, selector: primary}
  - {at: 117750ms, duration: 9944ms, action: kill, selector: primary}
