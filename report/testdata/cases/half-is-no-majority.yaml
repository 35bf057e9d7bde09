# Half of the members of a quorum queue, or of a stream, agree on nothing.
name: half-is-no-majority
duration: 30s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "3.12", nodes: 2, queue: {x-queue-type: quorum}}
  rabbitmq-stream: {model: rabbitmq, version: "3.13", nodes: 2, queue: {x-queue-type: stream}, consumer: {prefetch: 100}}
faults: [{at: 8s, action: stop, selector: n1, duration: 30s}]
x-cures: [rabbitmq.nodes=3]
x-view: result
x-must:
  - {system: rabbitmq, side: write, rule: [rabbitmq.no-majority, common.member-unavailable], host: n1, names: 2}
  - {system: rabbitmq-stream, side: write, rule: [rabbitmq.no-majority, common.member-unavailable], host: n1, names: 2}
