# Polls and publishes are commands of one quorum queue, and share the syncs of its log. That makes no poll the reason for which
# a write waits.
name: writes-beside-polls
seed: 1
duration: 20s
streams: [{name: q, producers: [{count: 5, rate: 5}], consumers: [{count: 5, basic.get.pause.ms: 10}]}]
systems:
  rabbitmq: {version: "4.2", nodes: 5, queue: {x-queue-type: quorum, x-quorum-initial-group-size: 5}}
faults: [{at: 2s, duration: 15s, action: partition, selector: n3}]
x-view: result
x-must:
  - {side: write, rule: [rabbitmq.minority-keeps-running, rabbitmq.node-in-minority], host: n3}
x-must-not:
  - {side: write, setting: consumer.basic.get.pause.ms}
  - {side: write, rule: rabbitmq.get-pause}
