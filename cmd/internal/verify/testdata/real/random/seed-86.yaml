name: seed-86
duration: 38s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 20, resend: unknown}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    controllers: 3
    mode: controller
    nameservers: 2
    version: "5.3"
    broker: {allAckInSyncStateSet: true, controllerHeartBeatTimeoutMills: 6000}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 8000}
    consumer: {pollNameServerInterval: 8000}
faults:
  - {at: 6571ms, duration: 13383ms, action: partition, between: [broker-a-0, broker-a-1]}
  - {at: 11465ms, duration: 14698ms, action: partition, selector: broker-a-1}
  - {at: 14193ms, duration: 16843ms, action: client-crash, selector: consumer-0}
