name: message-too-large
duration: 5s
systems:
  kafka: {version: "3.9", coordination: zookeeper}
workload: {producerRate: 2, messageSize: 1MiB}
x-view: result
x-must:
  - {harm: failed, rule: [kafka.too-large-to-send, common.message-too-large], setting: producer.max.request.size, names: 1}
