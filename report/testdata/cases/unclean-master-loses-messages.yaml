# Waiting for the whole SyncStateSet would not have helped.
name: unclean-master-loses-messages
duration: 70s
systems:
  rocketmq: {version: "5.3", mode: controller, broker: {enableElectUncleanMaster: true}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{start: 60s, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]}]
faults: [{at: 10s, duration: 15s, action: kill, selector: replica},{at: 20s, duration: 30s, action: kill, selector: primary}]
x-must:
  - {harm: lost, cause: unreplicated-tail, by: enableElectUncleanMaster=true, rule: harm.not-guaranteed}
x-must-not:
  - {harm: lost, setting: broker.allAckInSyncStateSet}
  - {names: allAckInSyncStateSet}
