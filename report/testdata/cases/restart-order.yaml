# The slaves restart first.
name: restart-order
duration: 50s
workload: {producerRate: 20}
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 2}
operations:
  - {at: 10s, do: restart, order: [broker-a-2, broker-a-1, broker-a-0], wait: ready, pause: 5s}
x-view: report
x-golden: true
x-must:
  - {text: "restarts broker-a-2, broker-a-1 and broker-a-0, one after the other"}
