# The only replica is wiped. A third one prevents the loss, but producers still wait for request.timeout.ms.
name: outage-beside-a-loss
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
x-fix: true
x-view: report
x-must:
  - {fix: skipped, setting: topic.replication.factor=3, after: 0}
  - {fix: write_downtime, setting: producer.request.timeout.ms=10000, after: ..15}
  - {text: "request.timeout.ms=10000"}
