# A route poll that happens to fall into the backoff ends nothing.
name: backoff-beside-a-route-poll
duration: 200s
systems:
  rocketmq: {version: "4.3", brokerGroups: 2, broker: {brokerRole: SYNC_MASTER}}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync, maxInFlight: 8}], consumers: [{count: 1}]}
operations:
  - {at: 10s, do: wipe-write-perm, group: a}
  - {at: 50s, do: restart, order: [broker-a-0, broker-a-1], wait: ready, pause: 10s}
  - {at: 100s, do: wipe-write-perm, group: b}
  - {at: 140s, do: restart, order: [broker-b-0, broker-b-1], wait: ready, pause: 10s}
x-race:
  - {side: read, rule: rocketmq.pull-backoff}
x-must:
  - {side: read, rule: rocketmq.pull-backoff, setting: consumer.pullTimeDelayMillsWhenException=3000}
x-must-not:
  - {rule: wait.critical-path}
  - {until: "next polled the NameServer"}
