# Retention has emptied the log before the wipe.
name: consumed-log-expired
duration: 30s
streams: [{name: o, partitions: 1, producers: [{rate: [{from: 0s, rate: 5}, {from: 4s, rate: 0}]}], consumers: [{count: 1}]}]
systems:
  kafka: {version: "4.1", brokers: 1, topic: {replication.factor: 1, retention.ms: 2000}, broker: {log.retention.check.interval.ms: 1000}}
faults:
  - {at: 12s, selector: primary, action: wipe, duration: 1s}
x-must:
  - {metric: acked, value: 1..}
x-must-not:
  - {harm: discarded}
