# A restart does not end the failures.
name: requeues-across-a-restart
duration: 60s
systems:
  rabbitmq: {version: "3.8"}
streams: [{name: t, queue: {x-max-length: 100, x-overflow: reject-publish}, producers: [{rate: 20}], consumers: [{prefetch: 50, process: 80ms, fail: 10%}]}]
faults: [{at: 30s, action: client-crash, selector: consumer-0, duration: 10s}]
x-must:
  - {side: read, rule: rabbitmq.requeued-behind}
x-must-not:
  - {until: "is restarted"}
