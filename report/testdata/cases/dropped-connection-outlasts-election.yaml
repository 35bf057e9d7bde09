# An election within the silence of a dropped connection decides nothing.
name: dropped-connection-outlasts-election
duration: 150s
systems:
  rabbitmq: {version: "4.3"}
streams:
  - name: batch
    home: n1
    queue: {x-queue-type: quorum}
    producers: [{at: n2, heartbeat: 0, idleTimeout: 30s, resend: unknown, rate: [{from: 0s, rate: 30}, {from: 15s, rate: 0}, {from: 60s, rate: 30}]}]
    consumers: [{at: n1, heartbeat: 10, idleTimeout: 30s, prefetch: 10}]
faults:
  - {at: 62s, action: power-loss, selector: n1, duration: 20s}
x-must:
  - {side: write, rule: common.idle-connection-dropped}
  - {event: scene, names: [producer.heartbeat=0, consumer.heartbeat=10]}
x-must-not:
  - {rule: rabbitmq.failure-detector}
