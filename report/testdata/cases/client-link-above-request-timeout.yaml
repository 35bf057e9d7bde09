# No request to that broker can succeed.
name: client-link-above-request-timeout
duration: 120s
systems:
  kafka: {version: "3.6", coordination: kraft, topic: {replication.factor: 1}}
streams:
  - {name: ev, partitions: 3, producers: [{rate: 80, keys: 20, request.timeout.ms: 1000, delivery.timeout.ms: 5000}], consumers: [{count: 2}]}
faults: [{at: 20s, duration: 40s, action: delay, selector: primary, latency: 700ms}, ]
x-must:
  - {side: write, rule: kafka.request-timeout, names: 1000}
