# A push consumer keeps up despite the latency.
name: reruns-find-a-setting
duration: 80s
systems:
  rabbitmq: {version: "3.11", nodes: 1}
streams: [{name: t0, partitions: 1, producers: [{rate: [{from: 0s, rate: 20},{from: 15s, rate: 200},{from: 30s, rate: 20}]}], consumers: [{basic.get.pause.ms: 200, process: 5ms}]}]
faults: [{at: 10s, duration: 50s, action: delay, between: [consumer-0, n1], latency: 10ms}, ]
x-reruns: true
x-must:
  - {side: read, kind: lagging, needs: consumer.basic.get.pause.ms}
