# A processing time that outlasts the run does not excuse the wait.
name: consumer-never-finishes
duration: 150s
systems:
  rabbitmq: {version: "3.6.12", nodes: 1, policy: {max-length: 100}}
streams: [{name: q, messageSize: 64KiB, producers: [{rate: 30}], consumers: [{prefetch: 0, process: 1h}]}, {name: other, producers: [{rate: 10}], consumers: [{}]}]
cpu: {memory: 512MB}
x-must:
  - {side: read, open: true, partition: q-0, partitions: 1}
