# A poison message has no finite wait.
name: poison-waits-to-the-end
duration: 180s
systems: {rabbitmq: {version: '3.12', queue: {x-queue-type: quorum}}}
streams: [{name: t0, partitions: 1, producers: [{rate: 40}], consumers: [{prefetch: 5, process: 10ms, poison: 1%}]}]
faults: [{at: 15s, duration: 25s, every: 55s, times: 3, action: partition, between: [n1, n2]}]
x-must:
  - {side: read, kind: degraded, rule: rabbitmq.poison-message}
  - {text: "some of them until the run ends"}
