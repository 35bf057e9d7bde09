# The run caps the replication factor, and must say so.
name: offsets-topic-needs-more-brokers
duration: 60s
systems:
  kafka: {version: "3.6", coordination: zookeeper, brokers: 1, topic: {replication.factor: 1}, broker: {offsets.topic.replication.factor: 3}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 10}], consumers: [{count: 1}]}
x-must:
  - {text: "offsets.topic.replication.factor=3 exceeds the number of brokers"}
