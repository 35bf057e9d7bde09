# Most of what arrived in the downtime has expired.
name: backlog-after-expiry
duration: 90s
systems:
  rabbitmq: {version: "3.13", queue: {x-max-length: 1500, x-overflow: reject-publish, x-message-ttl: 20000}}
streams: [{name: q, partitions: 1, producers: [{rate: 100}], consumers: [{prefetch: 20, process: 5ms}]}]
faults: [{at: 10s, duration: 50s, action: client-crash, selector: consumer-0}]
x-view: result
x-must:
  - {side: read, rule: backlog.after-downtime}
