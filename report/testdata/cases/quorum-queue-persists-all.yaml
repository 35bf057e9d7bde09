# Quorum queues ignore the delivery mode.
name: quorum-queue-persists-all
duration: 60s
systems: {rabbitmq: {version: "3.13", queue: {x-queue-type: quorum}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n1, delivery_mode: 1}], consumers: [{at: n3, prefetch: 1, process: 400ms}]}]
faults: [{at: 20s, action: kill, selector: n1+n2, permanent: true}]
x-must:
  - {harm: lost, cause: stranded, by: "x-queue-type: quorum", rule: harm.not-guaranteed}
x-must-not:
  - {text: transient}
