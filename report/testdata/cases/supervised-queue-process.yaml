# A supervisor restarts the process of a queue before the fault ends.
name: supervised-queue-process
duration: 120s
systems:
  rabbitmq: {version: "3.13"}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 40, at: n2, stay: true}], consumers: [{at: n2, stay: true, prefetch: 10, process: 10ms}], home: n1}
faults:
  - {at: 15s, action: kill, selector: n1, process: queue(t0-0), duration: 1s}
  - {at: 35s, action: power-loss, selector: n2, duration: 5s}
x-must:
  - {event: fault, host: n1, at: 15}
x-must-not:
  - {event: undone, host: n1}
