# The messages were resent, but it is a second consumer that overtakes them.
name: resends-that-keep-their-order
duration: 105s
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
streams: [{name: orders, producers: [{count: 2, rate: 60, resend: unknown}], consumers: [{count: 2, prefetch: 20, process: 5ms}]}]
operations: [{at: 10s, do: drain-node, node: n1}]
faults: [{at: 20s, duration: 40s, action: stop, selector: n1}, {at: 35s, duration: 20s, action: power-loss, selector: n2}]
x-must:
  - {harm: reordered, rule: harm.competing-consumers}
x-must-not:
  - {harm: reordered, by: resend}
