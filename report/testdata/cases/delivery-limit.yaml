# A poison message reaches the default delivery limit.
name: delivery-limit
duration: 8s
streams: [{name: work, queue: {x-queue-type: quorum}, producers: [{rate: 20}], consumers: [{count: 1, prefetch: 1, process: 10ms, poison: [p0-100]}]}]
systems: {rabbitmq: {version: "4.0"}}
x-must:
  - {harm: lost, rule: harm.failed-repeatedly, setting: queue.x-delivery-limit=20}
  - {harm: lost, cause: retention, by: x-delivery-limit, rule: harm.not-guaranteed}
  - {event: scene, names: p0-100}
