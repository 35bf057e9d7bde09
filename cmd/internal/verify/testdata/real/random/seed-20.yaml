name: seed-20
duration: 40s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 30}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 2
    version: "4.9"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 5000}
faults:
  - {at: 7089ms, duration: 7554ms, action: pause, selector: broker-a-1}
  - {at: 12411ms, permanent: true, action: kill, selector: broker-a-0}
operations:
  - {at: 16618ms, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
