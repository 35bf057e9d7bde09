name: seed-26
duration: 35s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 30, resend: unknown}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "4.9"
    producer: {pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 3000}
faults:
  - {at: 3657ms, duration: 15229ms, action: pause, selector: namesrv-1}
  - {at: 10480ms, duration: 13569ms, action: partition, selector: primary}
  - {at: 12323ms, duration: 16219ms, action: partition, between: [consumer-0, brokers]}
