# No binding leads to a queue, and a producer that waits for no confirm takes each message for sent.
name: no-queue-takes-it
duration: 5s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  unheard: {model: rabbitmq, version: "3.12", nodes: 1, producer: {confirms: false, exchange: amq.direct, routing_key: nowhere}}
  returned: {like: unheard, producer: {mandatory: true}}
  confirmed: {like: unheard, producer: {confirms: true}}
expect: {all: [lost.unroutable == 250]}
x-view: result
x-must:
  - {system: unheard, harm: lost, cause: unroutable, by: "mandatory: false", rule: harm.not-guaranteed}
  - {system: returned, harm: lost, cause: unroutable, by: "confirms: false", rule: harm.not-guaranteed}
  - {system: confirmed, harm: lost, cause: unroutable, by: "mandatory: false", rule: harm.not-guaranteed}
x-must-not:
  - {harm: lost, cause: process-buffer}
