# A request times out just as the controller resumes.
name: timeout-restores-no-majority
duration: 90s
systems:
  kafka: {version: "3.9", coordination: kraft, controllers: 1, producer: {delivery.timeout.ms: 15000, request.timeout.ms: 5000}, topic: {min.insync.replicas: 2}}
streams:
  - {name: t0, partitions: 3, producers: [{rate: 90, keys: 30}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 14s, every: 30s, times: 2, action: pause, selector: controller-1}
  - {at: 47s, duration: 25s, action: pause, selector: broker-2}
x-view: result
x-must:
  - {side: write, rule: kafka.isr-cannot-shrink}
x-must-not:
  - {until: "until a request"}
