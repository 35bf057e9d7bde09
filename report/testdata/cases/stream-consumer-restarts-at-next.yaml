name: stream-consumer-restarts-at-next
duration: 10s
systems: {rabbitmq: {version: "3.13", nodes: 1, queue: {x-queue-type: stream}}}
streams: [{name: log, producers: [{rate: 10}], consumers: [{prefetch: 100, x-stream-offset: next}]}]
faults: [{at: 3s, duration: 3s, action: client-crash, selector: consumer-0}]
x-must:
  - {harm: skipped, by: "x-stream-offset: next", rule: harm.not-guaranteed}
