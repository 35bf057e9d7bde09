name: seed-134
duration: 37s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "5.5"
    producer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 8000}
    consumer: {heartbeatBrokerInterval: 8000}
faults:
  - {at: 4904ms, duration: 11441ms, action: pause, selector: replica}
  - {at: 8639ms, duration: 17001ms, action: pause, selector: namesrv-1}
  - {at: 17006ms, duration: 13741ms, action: client-crash, selector: consumer-0}
