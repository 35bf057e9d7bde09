# Since 4.0 the new queue has a delivery limit.
name: delivery-limit-of-quorum-queues
duration: 40s
systems: {rabbitmq: {version: "4.1", nodes: 3}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{count: 1}]}]
faults: [{at: 5s, duration: 20s, action: kill, selector: n1}]
x-fix: true
x-view: report
x-golden: true
x-must:
  - {fix: write_downtime, setting: queue.x-queue-type=quorum}
x-verbose:
  - {text: "is dropped after 20 deliveries"}
