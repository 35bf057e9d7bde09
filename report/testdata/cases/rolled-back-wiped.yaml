# Two empty members outvote the one that has the messages.
name: rolled-back-wiped
duration: 100s
systems:
  rabbitmq: {version: "3.13"}
streams:
  - {name: ev, home: n1, queue: {x-queue-type: quorum}, producers: [{rate: 100, at: n3}], consumers: [{at: n3, prefetch: 30, process: 14ms}]}
faults:
  - {at: 30s, action: wipe, selector: n1+n2, mode: all, duration: 15s}
x-race:
  - {harm: lost}
x-must:
  - {harm: lost, cause: stranded, by: "x-queue-type: quorum", rule: harm.not-guaranteed}
x-must-not:
  - {text: "neither accepts nor delivers"}
