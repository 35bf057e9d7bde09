# The surviving controllers elect a leader by themselves.
name: election-needs-no-restart
duration: 90s
systems:
  rocketmq: {version: "5.1.4", mode: controller, slaves: 2, broker: {inSyncReplicas: 2}}
streams: [{name: q, partitions: 4, producers: [{rate: 100}], consumers: [{}]}]
faults: [{at: 20s, duration: 5s, action: kill, selector: primary}, {at: 20s, duration: 5s, action: kill, selector: controller, mode: one}]
x-view: result
x-must:
  - {side: write, rule: rocketmq.controllers-electing}
x-must-not:
  - {rule: rocketmq.controllers-electing, until: "is restarted"}
  - {rule: rocketmq.controllers-electing, until: "had started"}
