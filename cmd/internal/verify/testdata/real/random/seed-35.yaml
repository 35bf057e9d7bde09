name: seed-35
duration: 38s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 30, resend: unknown}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 1
    version: "5.3"
    producer: {pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 3000}
faults:
  - {at: 8339ms, duration: 17755ms, action: pause, selector: replica}
  - {at: 9874ms, duration: 10150ms, action: client-crash, selector: consumer-0}
  - {at: 12742ms, duration: 18880ms, action: partition, selector: namesrv-1}
