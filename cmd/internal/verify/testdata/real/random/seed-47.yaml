name: seed-47
duration: 41s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 1, rate: 30, send: sync}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 1
    version: "5.5"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {pollNameServerInterval: 8000}
    consumer: {pollNameServerInterval: 8000}
faults:
  - {at: 6572ms, duration: 9300ms, action: pause, selector: broker-a-1}
  - {at: 14836ms, permanent: true, action: kill, selector: broker-a-0}
  - {at: 12100ms, duration: 12031ms, action: partition, selector: namesrv-1, clients: majority}
operations:
  - {at: 18185ms, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
