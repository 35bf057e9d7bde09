# The recovered queue stores the messages; the consumer loses them later.
name: loss-after-downtime-has-its-own-event
duration: 20s
systems: {rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}}
streams: [{name: t, producers: [{rate: 20, at: n1}], consumers: [{ack: auto, process: 40ms, at: n2}]}]
faults: [{at: 3s, duration: 8s, action: disk-stall, selector: n2+n3}]
operations: [{at: 14s, do: close-connections, node: n2}]
x-says:
  - "likewise for n3"
  - "Cause: an operator closed the connection of consumer-0; with automatic acknowledgement"
x-never:
  - "acknowledged next are lost"
