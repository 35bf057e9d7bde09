# The time goes into flushing the logs, not into moving leaderships.
name: stalled-disk-delays-shutdown
duration: 120s
systems:
  kafka: {version: "2.7.0", coordination: zookeeper, topic: {replication.factor: 1}}
  k2: {model: kafka, version: "2.7.0", coordination: zookeeper, broker: {controlled.shutdown.enable: false}, topic: {replication.factor: 3}}
streams: [{name: t, partitions: 3, producers: [{rate: 10}], consumers: [{count: 1}]}]
faults: [{at: 19s, duration: 25s, action: disk-stall, selector: broker-2},{at: 20s, duration: 60s, action: stop, selector: broker-2}]
x-must:
  - {event: failure, text: "completes its shutdown only now"}
  - {side: write, kind: down, rule: common.stopping}
