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
operations:
  - {at: 25s, do: drain-node, node: n1}
  - {at: 30s, do: stop, order: [n1]}
  - {at: 55s, do: start, order: [n1], wait: ready}
x-must:
  - {side: write, kind: down, entry: resumed, rule: rabbitmq.no-majority, length: 30..45}
x-must-not:
  - {rule: rabbitmq.silent-peer}
