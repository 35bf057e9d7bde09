# The old master takes sends after the network has healed. Only an application that requires SEND_OK does not count them as stored.
name: weak-acks-of-a-deposed-master
duration: 110s
zones: [a, b, c]
workload: {producerRate: 12, partitionsPerTopic: 3}
systems:
  rocketmq: {version: "5.3", mode: controller, slaves: 2, nameservers: 3, broker: {allAckInSyncStateSet: true}}
faults:
  - {at: 15s, duration: 40s, action: partition, selector: zone(a), clients: majority}
x-fix: true
x-view: report
x-race:
  - {harm: lost}
x-must:
  - {harm: lost, from: 55.., rule: harm.took-over}
  - {text: "in this period, no longer stored"}
  - {fix: lost, setting: producer.requireSendOK=true, after: 0}
x-must-not:
  - {text: flushDiskType}
