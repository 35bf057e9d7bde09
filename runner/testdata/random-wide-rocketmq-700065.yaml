name: random-wide-rocketmq-700065
seed: 700065
duration: 39s
boot: {os: 2s..10s}
drain: {quiet: 180s, limit: 6m}
disk: {capacity: 6MB}
systems:
  rocketmq:
    version: "5.5"
    mode: classic
    brokerGroups: 1
    nameservers: 2
    slaves: 1
    home: broker-a-0
    quirks: [-overflow-loop-on-slave]
    broker: {flushDiskType: ASYNC_FLUSH, mappedFileSizeCommitLog: 1048576, transactionTimeOut: 3000, popFromRetryProbability: 6}
streams:
  - name: t0
    partitions: 2
    messageSize: 64KiB
    producers:
      - {rate: 8, resend: unknown, retryTimesWhenSendFailed: 4}
      - {rate: 3, count: 2, route: each, keys: 5}
    consumers:
      - {group: t0-b, orderly: true, start: 34s}
  - name: t1
    partitions: 1
    messageSize: 100B
    producers:
      - {rate: 10, count: 2, arrivals: poisson, keys: 1}
    consumers:
      - {group: t1-a, fail: 50%, orderly: true}
      - {group: t1-a, fail: 100%, process: 200ms}
faults:
  - {name: f1, at: 23412ms, duration: 494ms, action: clock-drift, selector: primary, ppm: 100000, optional: true}
  - {name: f2, at: 23913ms, duration: 2727ms, action: bandwidth, selector: broker-a-1, rate: 200KB, port: replication, optional: true}
  - {name: f3, at: 12100ms, duration: 6333ms, action: pause, selector: primary, optional: true}
