# The blackout takes the committed offsets of both new groups. They skip later messages than those that it erases, so each loss keeps its line.
name: two-groups-skip-after-a-blackout
duration: 90s
systems:
  kafka: {version: "4.1", brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: audit, producers: [{rate: 20}], consumers: [{group: new}, {group: new}]}
faults:
  - {at: 20s, duration: 10s, action: power-loss, selector: brokers, mode: all, crash: all}
x-view: report
x-must:
  - {harm: skipped, client: new-0, from: 60..90, setting: consumer.auto.offset.reset=latest}
  - {harm: discarded, count: 1..400, to: 19..21, rule: harm.tail-unflushed}
  - {text: "skipped (acknowledged in this period, for group"}
x-must-not:
  - {harm: skipped, fault: fault-1}
