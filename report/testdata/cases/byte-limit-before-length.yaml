# The limit that was reached is named.
name: byte-limit-before-length
duration: 60s
systems: {rabbitmq: {version: "3.13", queue: {x-max-length: 100000, x-max-length-bytes: 50000, x-overflow: reject-publish}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{at: n3, prefetch: 1, process: 400ms}]}]
x-must:
  - {side: write, rule: rabbitmq.length-limit, setting: queue.x-max-length-bytes=50000}
x-must-not:
  - {setting: queue.x-max-length}
