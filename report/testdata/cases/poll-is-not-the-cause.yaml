# The new master rejects every send until its slave has caught up, so the wait for the route is not the cause.
name: poll-is-not-the-cause
duration: 90s
zones: [a, b, c]
workload: {partitionsPerTopic: 4, producerRate: 20}
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 2, nameservers: 3, broker: {inSyncReplicas: 2, minInSyncReplicas: 2}}
faults:
  - {at: 15s, action: power-loss, selector: zone(a)}
x-view: report
x-golden: true
x-must:
  - {side: write, rule: rocketmq.too-few-in-sync}
