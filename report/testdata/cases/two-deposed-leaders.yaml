# "Likewise for" would not say whether a broker is the old leader or the new one.
name: two-deposed-leaders
duration: 90s
workload: {producerRate: 100, partitionsPerTopic: 2}
systems:
  kafka: {version: "1.1", producer: {acks: 1, retries: 3}}
faults:
  - {at: 20s, duration: 8s, every: 25s, times: 2, action: pause, selector: primary}
x-view: report
x-golden: true
x-must:
  - {harm: lost, rule: kafka.deposed-leader, setting: producer.acks=1}
  - {text: "broker-1 did not know"}
  - {text: "broker-2 did not know"}
x-must-not:
  - {rule: common.likewise}
