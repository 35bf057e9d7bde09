# The follower is in maintenance when the leader loses its disk. One group has read the payments of those 30 s, and the other never gets them.
# Without unclean election they are gone too.
name: only-replica-wiped
duration: 120s
systems:
  kafka:
    version: "3.7"
    coordination: kraft
    brokers: 3
    broker: {unclean.leader.election.enable: true}
    topic: {replication.factor: 2, min.insync.replicas: 1}
streams:
  - name: payments
    partitions: 3
    producers: [{count: 2, rate: 30}]
    consumers: [{group: ledger, count: 2, process: 5ms}, {group: nightly-export, start: drain}]
faults:
  - {at: 10s, duration: 35s, action: stop, selector: broker-2}
  - {at: 40s, duration: 30s, action: wipe, selector: broker-1}
x-view: report
x-must:
  - {harm: skipped, client: nightly-export, count: 100..900, from: 10..15, to: 35..40, rule: harm.in-sync-wiped, host: broker-1}
  - {text: "skipped (acknowledged in this period, for group nightly-export"}
x-must-not:
  - {harm: discarded}
  - {harm: skipped, setting: topic.unclean.leader.election.enable=true}
