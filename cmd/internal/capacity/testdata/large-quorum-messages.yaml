name: large-quorum-messages
duration: 60s
hardware: cloud-ssd
disk: {bandwidth: 100MB}
workload: {topics: 3, producersPerTopic: 2, consumersPerTopic: 2, messageSize: 32KiB, producerRate: 1000}
systems:
  rabbitmq: {version: "4.1", nodes: 3, queue: {x-queue-type: quorum}}
