# The recovered queue stores the messages; the consumer loses them later.
name: loss-after-downtime-has-its-own-event
duration: 20s
systems: {rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}}
streams: [{name: t, producers: [{rate: 20, at: n1}], consumers: [{ack: auto, process: 40ms, at: n2}]}]
faults: [{at: 3s, duration: 8s, action: disk-stall, selector: n2+n3}]
operations: [{at: 14s, do: close-connections, node: n2}]
x-must:
  - {side: write, rule: common.likewise, host: n3}
  - {harm: lost, cause: process-buffer, by: "ack: auto", rule: [harm.closed-by-operator, harm.not-guaranteed], host: consumer-0}
x-must-not:
  - {harm: lost, rule: common.server-down}
