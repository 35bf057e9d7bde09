# A full queue answers at once.
name: rejections-are-no-delays
duration: 80s
systems:
  rabbitmq: {version: "3.13"}
streams: [{name: orders, partitions: 1, producers: [{rate: 100}], consumers: [{prefetch: 20, process: 20ms}]}]
operations: [{at: 30s, do: set-policy, name: cap, pattern: ".*", definition: {max-length: 500, overflow: reject-publish}}, {at: 65s, do: clear-policy, name: cap}]
x-must:
  - {side: write, rule: rabbitmq.length-limit, setting: policy.max-length}
x-must-not:
  - {head-of-line: true}
