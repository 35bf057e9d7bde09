# The master's disk stays full. Consumers read from the first slave, and only the second has a message.
name: rocketmq-second-slave-has-the-message
seed: 5048
duration: 45s
hardware: cross-zone
drain: {quiet: 180s, limit: 6m}
disk: {capacity: 10MB}
systems:
  rocketmq:
    version: "4.4.0"
    mode: classic
    brokerGroups: 1
    nameservers: 2
    slaves: 2
    broker: {brokerRole: SYNC_MASTER, flushDiskType: SYNC_FLUSH, mappedFileSizeCommitLog: 1048576}
    consumer: {consumeFromWhere: CONSUME_FROM_FIRST_OFFSET, clientIP: 172.17.0.1, instanceName: worker}
streams:
  - name: t0
    partitions: 1
    messageSize: 64KiB
    producers:
      - {rate: 8, arrivals: poisson, send: oneway}
      - {rate: 2}
    consumers:
      - {group: new, process: 10ms, start: drain}
  - name: t1
    partitions: 1
    messageSize: 5KiB
    producers:
      - {rate: [{from: 0s, rate: 2}, {from: 9300ms, rate: 5000}, {from: 9400ms, rate: 2}], arrivals: poisson, send: oneway}
    consumers:
      - {group: t1-b, process: 200s, orderly: true}
      - {group: t1-a, count: 2, fail: 10%}
  - name: t2
    partitions: 1
    messageSize: 5KiB
    producers:
      - {rate: 0.05, route: each}
      - {rate: 2, keys: 5}
    consumers:
      - {group: g, count: 2}
faults:
  - {name: f1, at: 24800ms, duration: 24966ms, action: kill, selector: primary, optional: true}
expect: {all: [lost.stranded > 0]}
