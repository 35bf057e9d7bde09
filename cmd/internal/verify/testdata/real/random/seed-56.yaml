name: seed-56
duration: 37s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 20}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 2
    version: "4.9"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 8000}
    consumer: {heartbeatBrokerInterval: 5000, pollNameServerInterval: 3000}
faults:
  - {at: 4083ms, duration: 7112ms, action: pause, selector: broker-a-1}
  - {at: 8281ms, permanent: true, action: kill, selector: broker-a-0}
  - {at: 6805ms, duration: 13676ms, action: kill, selector: namesrv-1}
operations:
  - {at: 12777ms, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
