# The consumers are too slow with or without the only fault.
name: innocent-fault
duration: 80s
streams: [{name: t, partitions: 2, producers: [{rate: 30}], consumers: [{count: 2, process: 100ms}]}]
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
faults: [{at: 15s, duration: 10s, action: stop, selector: replica}]
x-view: report
x-golden: true
x-must:
  - {side: read, rule: backlog.group-capacity, names: [2, 20]}
x-must-not:
  - {side: read, fault: fault-1}
