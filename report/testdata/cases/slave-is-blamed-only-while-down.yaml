# The slave is down from 10 s on, and the master loses its disk at 25 s.
name: slave-is-blamed-only-while-down
duration: 100s
workload: {producerRate: 10}
systems:
  rocketmq: {version: "4.9", slaves: 1}
faults:
  - {at: 10s, duration: 20s, action: kill, selector: broker-a-1}
  - {at: 25s, duration: 10s, action: wipe, selector: broker-a-0}
x-view: report
x-must:
  - {text: "0–10 s 98 messages were lost after delivery (acknowledged in this period): broker-a-0"}
  - {text: "10–25 s 152 messages were lost after delivery (acknowledged in this period): broker-a-1"}
