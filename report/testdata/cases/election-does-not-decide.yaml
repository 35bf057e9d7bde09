# The leader alone has the messages from 10 s on, and never returns. Without unclean election the partition would wait for it in vain.
name: election-does-not-decide
duration: 60s
systems:
  kafka: {version: "4.1", brokers: 3, broker: {unclean.leader.election.enable: true}, topic: {replication.factor: 2, min.insync.replicas: 1}}
streams:
  - {name: events, partitions: 1, producers: [{rate: 20}], consumers: [{start: drain, auto.offset.reset: earliest}]}
faults:
  - {at: 10s, duration: 15s, action: stop, selector: broker-2}
  - {at: 20s, action: kill, selector: broker-1, permanent: true}
x-view: report
x-must:
  - {harm: lost, by: unclean.leader.election.enable=true, count: 150..210}
x-must-not:
  - {harm: lost, setting: topic.unclean.leader.election.enable=true}
