name: seed-65
duration: 34s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 30}], consumers: [{count: 1, process: 10ms}]}
systems:
  rocketmq:
    brokerGroups: 2
    mode: classic
    nameservers: 2
    slaves: 0
    version: "5.5"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 5000, sendLatencyFaultEnable: true}
    consumer: {pollNameServerInterval: 3000}
faults:
  - {at: 6286ms, duration: 13969ms, action: kill, selector: namesrv-1}
  - {at: 7866ms, duration: 9207ms, action: pause, selector: consumer-0}
