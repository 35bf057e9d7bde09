# A restarted member makes a majority only once it has caught up.
name: restarted-member-is-behind
duration: 110s
systems:
  rabbitmq: {version: "3.12", queue: {x-queue-type: quorum}}
streams: [{name: orders, partitions: 1, producers: [{rate: 100}], consumers: [{prefetch: 50}]}]
faults: [{at: 25s, duration: 30s, action: stop, selector: n1}, {at: 35s, duration: 45s, action: disk-stall, selector: n3}]
operations: [{at: 20s, do: drain-node, node: n1}]
x-view: result
x-race:
  - {side: write, rule: rabbitmq.member-behind}
x-must:
  - {side: write, rule: rabbitmq.member-behind, host: n1}
x-must-not:
  - {rule: rabbitmq.channel-resend}
