# The consumer asks any broker of the route for the members.
name: which-broker-forgot-a-member
duration: 120s
systems:
  rocketmq: {version: "5.3", brokerGroups: 2, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8}], consumers: [{count: 2}]}]
operations: [{at: 10s, do: restart, order: [broker-b-1, broker-b-0], wait: ready, pause: 10s}]
x-view: result
x-race:
  - {harm: duplicate, host: broker-b-0}
x-must:
  - {harm: duplicate, rule: [rocketmq.self-assigned, harm.members-missing], host: broker-b-0}
x-must-not:
  - {rule: harm.members-missing, host: broker-a-0}
