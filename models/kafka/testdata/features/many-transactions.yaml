name: many-transactions
title: More transactions than a producer id has epochs
lesson: >-
  Since 4.0 every transaction takes one of 32,767 epochs. When they are used up, the producer continues under a new producer id.
duration: 340s
streams:
  - {name: t0, messageSize: 64B, producers: [{count: 1, rate: 100}], consumers: [{count: 1}]}
systems:
  kafka:
    version: "4.1"
    brokers: 1
    controllers: 1
    broker:
      offsets.topic.replication.factor: 1
      transaction.state.log.replication.factor: 1
      transaction.state.log.min.isr: 1
    topic: {replication.factor: 1}
    producer: {transactional.id: tx, transaction-duration-ms: 1, linger.ms: 0}
    consumer: {isolation.level: read_committed}
expect:
  all: [acked == 34000, delivered == acked, duplicates == 0]
