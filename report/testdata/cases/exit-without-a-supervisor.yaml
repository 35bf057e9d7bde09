# The length of the load decides the downtime.
name: exit-without-a-supervisor
duration: 90s
systems:
  rabbitmq: {version: "4.2"}
streams:
  - {name: t0, queue: {x-queue-type: quorum}, producers: [{rate: 60, at: n2}], consumers: [{at: n1, stay: true, prefetch: 30}]}
faults: [{at: 20s, duration: 25s, action: disk-error, selector: n1}, ]
x-must:
  - {event: failure, text: "stays down until mqsim restarts it at the end of the load, at 90.0 s"}
