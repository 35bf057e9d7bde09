# The skipped messages were written after the restart, and are in the log. No single setting saves them.
name: skipped-after-a-blackout
duration: 150s
workload: {producerRate: 20}
systems:
  kafka: {version: "0.9.0.1", broker: {unclean.leader.election.enable: false, zookeeper.session.timeout.ms: 36000}, topic: {replication.factor: 3}, producer: {acks: 1}}
faults:
  - {at: 55s, duration: 20s, action: power-loss, selector: brokers, mode: all}
x-fix: true
x-view: report
x-race:
  - {harm: skipped}
x-must:
  - {harm: skipped, from: 105..}
  - {text: ", still stored"}
  - {text: "Later messages get the same offsets"}
  - {fix: skipped, setting: producer.acks=all, after: 0}
  - {fix: skipped, setting: topic.flush.messages=1, after: 0}
