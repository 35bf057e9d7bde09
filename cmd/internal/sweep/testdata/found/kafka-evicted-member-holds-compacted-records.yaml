# An evicted member still processes records that compaction removed before its successor began.
name: kafka-evicted-member-holds-compacted-records
seed: 200267
duration: 16s
drain: {quiet: 320s}
systems:
  kafka:
    version: "4.2"
    brokers: 3
    coordination: kraft
    controllers: combined
    broker: {log.cleanup.policy: compact, log.cleaner.max.compaction.lag.ms: 10000}
streams:
  - name: t0
    producers:
      - {rate: [{from: 0s, rate: 2}, {from: 9800ms, rate: 5000}, {from: 9900ms, rate: 2}], keys: 5}
    consumers:
      - {count: 2, process: 2s}
