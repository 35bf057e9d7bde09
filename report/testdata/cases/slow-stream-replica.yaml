# A slow replica does not block the other traffic of its node.
name: slow-stream-replica
duration: 100s
seed: 21
systems:
  rabbitmq: {version: "4.0", queue: {x-queue-type: stream}}
streams:
  - name: ev
    partitions: 1
    producers: [{rate: 60, }]
    consumers: [{prefetch: 100}]
faults:
  - {at: 10s, duration: 70s, action: disk-slow, selector: n3, latency: 300ms}
operations:
  - {at: 20s, do: restart, order: [n1,n2,n3], wait: ready, pause: 10s}
x-must:
  - {side: write, kind: down, entry: resumed, from: 19..21, length: ..15}
x-must-not:
  - {blocker: unknown}
