# The node of the queue never fails.
name: auto-delete-on-a-mirror
duration: 80s
systems:
  rabbitmq: {version: "3.3", policy: {ha-mode: all}}
streams: [{name: t, queue: {auto-delete: true, durable: false}, producers: [{rate: 20, at: n1}], consumers: [{at: n2}]}]
faults: [{at: 20s, action: kill, selector: n2, duration: 20s}]
x-must:
  - {harm: lost, cause: unroutable, by: auto-delete, rule: harm.not-guaranteed}
x-must-not:
  - {text: "non-durable queue"}
