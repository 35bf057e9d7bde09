# The producer reconnects after 15 s. Its new channel takes the leader from the member on its own node, because the
# queue's record still names the frozen one.
name: short-heartbeat-finds-the-new-leader
duration: 35s
workload: {producerRate: 10, messageSize: 100B}
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: quorum}, producer: {heartbeat: 10s}}
faults: [{at: 3s, duration: 28s, action: pause, selector: primary}]
expect:
  rabbitmq: [write_outage < 17s]
x-view: result
x-must:
  - {side: write, rule: rabbitmq.connected-to-paused, setting: producer.heartbeat=10}
