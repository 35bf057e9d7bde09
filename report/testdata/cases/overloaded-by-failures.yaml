# Failures take most of the capacity.
name: overloaded-by-failures
duration: 90s
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: quorum}}
streams: [{name: t, producers: [{rate: 50}], consumers: [{count: 8, prefetch: 50, process: 100ms, fail: 70%}]}]
x-must:
  - {side: read, rule: backlog.failing}
