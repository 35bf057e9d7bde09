# The cause quotes the setting that is in force.
name: retention-set-on-the-broker
duration: 100s
systems:
  kafka: {version: "3.6", coordination: kraft, brokers: 1, controllers: 1, broker: {offsets.topic.replication.factor: 1, log.retention.hours: 24, log.retention.check.interval.ms: 10000}, topic: {replication.factor: 1}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 100}], consumers: [{count: 1}]}
faults:
  - {at: 30s, duration: 20s, action: clock-jump, by: 48h, selector: broker-1}
operations:
  - {at: 20s, do: restart-client, selector: consumers, took: 40s}
x-view: result
x-must:
  - {harm: lost, rule: harm.not-guaranteed, setting: broker.log.retention.hours=24}
