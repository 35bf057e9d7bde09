# The cut-off leader acknowledges 20 messages/s by itself from 15 s until just after the partition heals at 60 s. The blackout at
# 110 s takes only the last seconds. The consumer is too slow for the load throughout.
name: two-losses
duration: 200s
systems:
  kafka: {version: "3.6", coordination: zookeeper, brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: 1}}
streams:
  - name: events
    partitions: 1
    producers: [{count: 2, rate: 20}]
    consumers: [{count: 1, process: 60ms}]
faults:
  - {at: 15s, duration: 45s, action: partition, selector: primary}
  - {at: 110s, duration: 10s, action: power-loss, selector: brokers, mode: all}
x-view: report
x-must:
  - {harm: lost, count: 880..960, from: 14..16, to: 60..63, setting: producer.acks=1}
  - {harm: lost, rule: harm.unflushed, from: 75..110, to: 109..111}
  - {harm: lost, rule: kafka.leader-alone}
  - {harm: lost, rule: kafka.deposed-leader}
  - {side: read, kind: lagging, rule: backlog.capacity}
