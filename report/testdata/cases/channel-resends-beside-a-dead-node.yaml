# A third node is unresponsive, but the publisher does not wait for it.
name: channel-resends-beside-a-dead-node
seed: 1
duration: 70s
systems:
  rabbitmq: {version: "4.2"}
streams:
  - {name: q, queue: {x-queue-type: quorum}, home: n1, producers: [{count: 2, rate: 80, resend: unknown}], consumers: [{count: 2, prefetch: 30, process: 5ms}]}
faults:
  - {at: 10s, duration: 50s, action: power-loss, selector: n3}
  - {at: 30s, duration: 25s, action: kill, selector: n1}   # a graceful stop would wait for n3
operations:
  - {at: 25s, do: drain-node, node: n1}
x-must:
  - {side: write, kind: down, entry: resumed, rule: rabbitmq.no-majority, length: 30..45}
x-must-not:
  - {rule: rabbitmq.silent-peer}
