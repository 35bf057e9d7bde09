name: seed-11
duration: 41s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 1
    version: "5.5"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 8000}
faults:
  - {at: 5847ms, duration: 9320ms, action: partition, selector: broker-a-1}
  - {at: 12845ms, permanent: true, action: kill, selector: broker-a-0}
operations:
  - {at: 16537ms, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
