# Without confirms nothing is acknowledged.
name: unconfirmed-sends-are-dropped
duration: 60s
systems:
  rabbitmq: {version: "3.12", producer: {confirms: false}}
streams:
  - {name: t0, producers: [{rate: 10}], consumers: [{count: 1}]}
faults: [{at: 10s, action: kill, selector: "primary", duration: 10s}]
x-must:
  - {harm: lost, by: "confirms: false", from: 9..11, count: 100..220}
  - {metric: reads_stopped, value: 10..22}
x-must-not:
  - {side: write, kind: down}
  - {event: lost, text: acknowledged}
