name: seed-83
duration: 40s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, resend: unknown}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  rocketmq:
    mode: classic
    nameservers: 2
    version: "5.5"
    broker: {brokerRole: ASYNC_MASTER}
    producer: {heartbeatBrokerInterval: 3000, pollNameServerInterval: 5000}
faults:
  - {at: 5433ms, duration: 8737ms, action: pause, selector: broker-a-1}
  - {at: 12392ms, permanent: true, action: kill, selector: broker-a-0}
  - {at: 7130ms, duration: 17996ms, action: pause, selector: namesrv-1}
operations:
  - {at: 16763ms, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
