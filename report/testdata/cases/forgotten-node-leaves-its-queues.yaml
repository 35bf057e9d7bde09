# forget_cluster_node shrinks quorum queues.
name: forgotten-node-leaves-its-queues
duration: 100s
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: quorum}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 50, send: sync}], consumers: [{prefetch: 1}]}]
faults: [{at: 15s, permanent: true, action: stop, selector: "n3"}, {at: 50s, duration: 15s, action: stop, selector: "n2"}, ]
operations: [{at: 30s, do: forget-node, node: n3}]
x-view: result
x-must:
  - {side: write, rule: rabbitmq.no-majority, names: 2}
