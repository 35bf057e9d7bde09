# The only consumer starts at 5 s, and cannot join its group until the fault ends at 29 s.
name: late-consumer-on-a-slow-network
duration: 40s
streams: [{name: orders, producers: [{rate: 10}], consumers: [{start: 5s}]}]
systems: {delayed: {model: kafka, version: "4.4", brokers: 3}, lossy: {like: delayed}}
faults:
  - {at: 4s, duration: 25s, action: delay, between: [consumer-0, brokers], latency: 1500ms, systems: [delayed]}
  - {at: 4s, duration: 25s, action: loss, between: [consumer-0, brokers], percent: 60%, systems: [lossy]}
expect: {all: [read_downtime > 10s]}
