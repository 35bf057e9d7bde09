# The limit that was reached is named.
name: byte-limit-before-length
duration: 60s
systems: {rabbitmq: {version: "3.13", queue: {x-max-length: 100000, x-max-length-bytes: 50000, x-overflow: reject-publish}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{at: n3, prefetch: 1, process: 400ms}]}]
x-says:
  - "(x-max-length-bytes=50000)"
x-never:
  - "(x-max-length=100000)"
