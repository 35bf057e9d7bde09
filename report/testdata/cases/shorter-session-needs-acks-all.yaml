# A leader that resumes after its ZooKeeper session has expired acknowledges acks=1 until it learns of the new leader.
name: shorter-session-needs-acks-all
duration: 50s
streams: [{name: t, producers: [{rate: 20}], consumers: [{count: 1}]}]
systems:
  kafka: {version: "3.9", coordination: zookeeper, producer: {acks: 1}}
faults: [{at: 10s, duration: 30s, action: kill, selector: primary}]
x-fix: true
x-must:
  - {fix: write_downtime, setting: [broker.zookeeper.session.timeout.ms=6000, producer.acks=all]}
