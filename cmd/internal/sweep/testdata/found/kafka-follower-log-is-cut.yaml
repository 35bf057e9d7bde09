# A fault empties a follower's segment, so the replicas differ without a bug in the engine.
name: kafka-follower-log-is-cut
seed: 1037
duration: 28s
systems:
  kafka:
    version: "4.1"
    brokers: 3
    coordination: kraft
    controllers: 1
streams:
  - name: t0
    producers:
      - {rate: 27}
faults:
  - {name: f1, at: 27s, action: disk-corrupt, selector: replica, what: truncate, path: "kafka-logs/t0-0/*.log", offset: 0, optional: true}
