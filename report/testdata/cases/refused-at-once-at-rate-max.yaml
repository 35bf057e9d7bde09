name: refused-at-once-at-rate-max
duration: 5s
workload: {producerRate: max}
systems:
  kafka: {version: "4.1", producer: {max.request.size: 500}}
x-must:
  - {side: write, rule: kafka.too-large-to-send, setting: producer.max.request.size=500}
