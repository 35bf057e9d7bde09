# An empty queue is not at its limit.
name: small-length-limit
duration: 60s
systems: {rabbitmq: {version: "3.13", queue: {x-max-length: 5, x-overflow: reject-publish}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 10s, action: disk-stall, selector: n1}]
x-must:
  - {side: write, rule: common.disk-stalled, host: n1}
x-must-not:
  - {rule: rabbitmq.length-limit}
  - {rule: rabbitmq.quorum-length-limit}
