# The coordinator aborts a transaction whose one-way sends count as acknowledged. Only the read_uncommitted group gets them.
name: kafka-oneway-transaction-is-aborted
seed: 900260
duration: 42s
drain: {quiet: 320s}
zones: [a, b]
network: {betweenZones: {latency: 20ms, bandwidth: 100KB}}
systems:
  kafka:
    version: "4.2"
    brokers: 3
    coordination: kraft
    controllers: 3
    quirks: [hw-counts-fenced]
    broker: {transaction.state.log.num.partitions: 2}
    producer: {acks: 0}
streams:
  - name: t0
    producers:
      - {rate: 25, count: 2, send: oneway, transactional.id: tx, acks: all, transaction-duration-ms: 500, transaction.timeout.ms: 5000}
      - {rate: [{from: 0s, rate: 5}, {from: 19900ms, rate: 5000}, {from: 20s, rate: 5}]}
    consumers:
      - {count: 2, at: broker-2, isolation.level: read_committed}
      - {group: t0-a, zone: b}
