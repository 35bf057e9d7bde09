# A synchronous producer is behind from the start, so its last stop is a part of one long degraded incident.
name: ends-in-a-stop
seed: 18
duration: 38s
drain: {quiet: 180s, limit: 90s}
systems:
  rocketmq:
    version: "4.3"
    mode: classic
    brokerGroups: 2
    nameservers: 1
    slaves: 2
    broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH, transientStorePoolEnable: true, fileReservedTime: 0, mappedFileSizeCommitLog: 65536, cleanResourceInterval: 10000}
    consumer: {pollNameServerInterval: 15000}
streams:
  - name: t0
    partitions: 3
    messageSize: 1KiB
    producers:
      - {rate: 25, send: sync}
    consumers:
      - {group: t0-b, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET, process: 60ms}
faults:
  - {name: f1, at: 17011ms, duration: 8488ms, action: cpu, selector: broker-b-1, factor: 50, optional: true}
  - {name: f2, duration: 12498ms, action: cpu, selector: replica, factor: 5, when: {event: fault-end, after: f1, delay: 100ms}, optional: true}
  - {name: f3, at: 30152ms, duration: 280ms, action: disk-slow, selector: primary, factor: 5, ops: [sync], optional: true}
  - {name: f4, at: 13100ms, duration: 22424ms, action: disk-full, selector: primary, fill: 80%, mode: all, optional: true}
  - {name: f5, at: 32200ms, duration: 11085ms, action: kill, selector: primary, optional: true}
operations:
  - {at: 5100ms, do: restart, order: [broker-a-0, broker-a-1, broker-a-2, broker-b-0, broker-b-1, broker-b-2], wait: synced, pause: 0s}
  - {at: 21400ms, do: wipe-and-rejoin, selector: broker-b-0}
