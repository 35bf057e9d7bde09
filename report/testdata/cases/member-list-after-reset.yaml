# A broker that never restarted can have an incomplete list of members too.
name: member-list-after-reset
duration: 60s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{count: 2}]}]
faults: [{at: 13s, duration: 5s, action: reset, between: [consumers, brokers]}]
x-must:
  - {harm: duplicate, rule: [rocketmq.self-assigned, harm.members-missing], host: broker-a-0}
