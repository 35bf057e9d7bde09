# The old leader answers nothing more, so no error tells the producer of the new one.
name: pause-until-shutdown-ends
duration: 100s
slo: 100ms
systems:
  kafka: {version: "3.6", coordination: zookeeper, broker: {offsets.topic.replication.factor: 1}}
streams:
  - {name: e, partitions: 3, producers: [{rate: 60}], consumers: [{count: 2, enable.auto.commit: false}]}
faults: [{at: 15.003s, action: stop, selector: group-coordinator(g), duration: 45s}]
x-race:
  - {side: write, rule: wait.critical-path}
x-must:
  - {side: write, kind: down, rule: wait.critical-path, host: broker-1}
x-must-not:
  - {rule: kafka.stale-metadata}
