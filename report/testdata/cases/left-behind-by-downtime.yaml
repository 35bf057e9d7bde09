# Messages that stay with a dead subscription after reads resume are an incident of their own.
name: left-behind-by-downtime
duration: 150s
systems: {rabbitmq: {version: '4.3', queue: {x-queue-type: quorum}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 100, at: n1}], consumers: [{at: n2, prefetch: 50}]}]
faults: [{at: 10s, action: power-loss, selector: n2, duration: 90s}]
operations: [{at: 40s, do: restart-client, selector: consumers, took: 3s}]
x-must:
  - {side: read, kind: degraded, rule: rabbitmq.consumer-node-absent, count: 50}
  - {harm: reordered, count: 50, rule: harm.assigned-to-ended}
x-must-not:
  - {rule: harm.requeued}
