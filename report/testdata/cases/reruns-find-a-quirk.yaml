# Only a rerun shows that the client would otherwise have tried another broker group.
name: reruns-find-a-quirk
duration: 200s
slo: 4s   # one send times out after 3 s even without the quirk
systems:
  rocketmq: {version: "4.3", brokerGroups: 2, broker: {brokerRole: SYNC_MASTER}}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync, maxInFlight: 8}], consumers: [{count: 1}]}
operations:
  - {at: 10s, do: wipe-write-perm, group: a}
  - {at: 50s, do: restart, order: [broker-a-0, broker-a-1], wait: ready, pause: 10s}
  - {at: 100s, do: wipe-write-perm, group: b}
  - {at: 140s, do: restart, order: [broker-b-0, broker-b-1], wait: ready, pause: 10s}
x-reruns: true
x-must:
  - {needs: busy-not-retried}
