name: restarted-master-knows-one-member
duration: 60s
systems: {rocketmq: {version: "4.9"}}
streams: [{name: t, partitions: 2, producers: [{rate: 10}], consumers: [{count: 1}, {start: 9s}]}]
faults: [{at: 12s, duration: 3s, action: kill, selector: primary}]
x-view: result
x-must:
  - {harm: duplicate, rule: [rocketmq.self-assigned, harm.members-missing], host: broker-a-0}
