# An arrival rate that holds only for a part of the lag is told with its period.
name: overload-has-its-period
duration: 200s
systems:
  rabbitmq: {version: "3.12", broker: {consumer_timeout: 60000}, queue: {x-queue-type: quorum}}
streams:
  - {name: reports, producers: [{rate: [{from: 0s, rate: 40}, {from: 10s, rate: 0}]}], consumers: [{count: 1, process: 500ms, prefetch: 500}]}
x-must:
  - {side: read, rule: backlog.overload, names: [0.0, 10.0, 40]}
