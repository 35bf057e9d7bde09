# The last reconnection is to n2.
name: reconnects-to-another-node
duration: 80s
systems:
  rabbitmq: {version: "3.7", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: logs, partitions: 1, producers: [{rate: 80, at: n2}], consumers: [{prefetch: 100, process: 10ms}]}
faults:
  - {at: 10s, duration: 3s, action: reset, between: [consumers, brokers], every: 8s, times: 3}
  - {at: 35s, duration: 20s, action: kill, selector: n1}
x-must:
  - {event: back, text: "the first of 4 such events"}
