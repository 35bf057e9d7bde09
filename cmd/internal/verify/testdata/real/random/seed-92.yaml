name: seed-92
duration: 41s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 1
    version: "4.9"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 8000}
    consumer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 3000}
faults:
  - {at: 8888ms, duration: 6329ms, action: partition, selector: broker-a-1}
  - {at: 13054ms, permanent: true, action: kill, selector: broker-a-0}
  - {at: 10841ms, duration: 14650ms, action: pause, selector: namesrv-1}
operations:
  - {at: 18023ms, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
