name: tiny
duration: 1s
workload: {topics: 1, partitionsPerTopic: 1, producerRate: 1}
systems:
  rabbitmq: {nodes: 1}
