# A standby consumer is healthy, and gets nothing.
name: active-consumer-in-the-minority
duration: 130s
systems:
  rabbitmq: {version: "4.2", nodes: 5, queue: {x-queue-type: quorum}}
streams: [{name: ev, partitions: 1, home: n1, producers: [{count: 2, rate: 60, at: n4}], consumers: [{at: n1, orderly: true, prefetch: 20}, {at: n2, orderly: true, prefetch: 20}]}]
faults: [{at: 15s, duration: 80s, action: partition, selector: n1}, ]
x-must:
  - {side: read, rule: rabbitmq.active-consumer-cut-off, host: consumer-0}
