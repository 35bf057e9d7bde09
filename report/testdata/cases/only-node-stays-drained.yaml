# Unread messages on a drained node are no violation.
name: only-node-stays-drained
duration: 70s
systems: {rabbitmq: {version: "3.12", nodes: 1}}
streams: [{name: orders, partitions: 1, queue: {x-max-length: 500, x-overflow: reject-publish}, producers: [{rate: [{from: 0s, rate: 20}, {from: 10s, rate: 200}, {from: 25s, rate: 20}]}], consumers: [{process: 20ms, prefetch: 10, fail: 3%, requeue: false}]}]
faults: [{at: 8s, duration: 4s, every: 12s, times: 5, action: client-crash, selector: consumer-0}]
operations: [{at: 10s, do: drain-node, node: n1}]
x-view: result
x-must:
  - {harm: waiting, rule: rabbitmq.maintenance-mode, count: 35..45}
