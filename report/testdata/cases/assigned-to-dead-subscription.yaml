# Messages that were sent after a crash were not unacknowledged at that crash.
name: assigned-to-dead-subscription
duration: 140s
systems:
  rabbitmq: {version: "4.2"}
streams:
  - {name: ev, home: n1, queue: {x-queue-type: quorum}, producers: [{rate: 50, at: n1}], consumers: [{at: n2, prefetch: 20, process: 5ms}, {at: n1, prefetch: 20, process: 5ms}]}
faults:
  - {at: 15s, action: power-loss, selector: n2, duration: 55s}
x-must:
  - {harm: reordered, rule: harm.assigned-to-ended}
x-must-not:
  - {rule: harm.requeued}
  - {rule: harm.node-marked-down}
