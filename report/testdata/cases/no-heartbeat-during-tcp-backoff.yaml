# After a long partition, no heartbeat passes until TCP retransmits.
name: no-heartbeat-during-tcp-backoff
duration: 220s
seed: 4
systems:
  rocketmq: {version: "4.4", brokerGroups: 2}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 30}], consumers: [{process: 5ms}]}
faults:
  - {at: 20s, duration: 130s, action: partition, between: [consumers, brokers+namesrv]}
x-must:
  - {side: read, kind: down, rule: common.tcp-backoff, for: 30..120}
x-must-not:
  - {side: read, rule: rocketmq.subscription-unknown, for: 31..}
