name: deposed-leader-acknowledges
duration: 45s
systems:
  kafka: {version: "2.4", producer: {acks: 1}}
streams: [{name: t, partitions: 1, home: broker-1, producers: [{rate: 10}], consumers: [{count: 1}]}]
faults: [{at: 5s, duration: 20s, action: partition, between: [broker-1, broker-2+broker-3+zookeeper]}]
x-view: result
x-must:
  - {harm: lost, rule: [kafka.leader-alone, harm.separated], host: [broker-1, broker-2], setting: producer.acks}
  - {harm: lost, rule: kafka.deposed-leader, host: [broker-1, broker-2], setting: producer.acks}
