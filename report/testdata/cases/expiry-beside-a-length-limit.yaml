name: expiry-beside-a-length-limit
duration: 14s
systems: {rabbitmq: {version: "3.13", nodes: 1, queue: {x-message-ttl: 4000, x-max-length: 20, x-overflow: reject-publish}}}
streams: [{name: push, producers: [{rate: 10}], consumers: [{prefetch: 1}]}]
faults: [{at: 3s, duration: 8s, action: client-crash, selector: consumer-0}]
x-must:
  - {harm: lost, cause: retention, by: x-message-ttl, rule: harm.not-guaranteed}
x-must-not:
  - {harm: lost, setting: queue.x-max-length}
  - {text: drop-head}
  - {text: "on purpose"}
