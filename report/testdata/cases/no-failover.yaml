# A queue with one member restarts, and nothing fails over.
name: no-failover
duration: 90s
systems:
  rabbitmq: {version: "3.9", queue: {x-queue-type: quorum, x-quorum-initial-group-size: 1}}
streams:
  - {name: jobs, home: n1, producers: [{rate: 50}], consumers: [{count: 2, prefetch: 10}]}
faults:
  - {at: 20s, duration: 40s, action: stop, selector: n1}
x-must:
  - {side: write, rule: [rabbitmq.only-member, common.server-down], host: n1}
x-must-not:
  - {rule: rabbitmq.electing}
  - {text: "a failover"}
