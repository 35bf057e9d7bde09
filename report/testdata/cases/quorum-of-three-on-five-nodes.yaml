name: quorum-of-three-on-five-nodes
duration: 55s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "4.3", nodes: 5, queue: {x-queue-type: quorum}}
faults:
  - {at: 10s, action: kill, selector: n1, duration: 25s}
  - {at: 20s, action: kill, selector: n2, duration: 15s}
x-view: result
x-must:
  - {side: write, rule: [rabbitmq.no-majority, common.members-unavailable], host: [n1, n2], names: 3}
