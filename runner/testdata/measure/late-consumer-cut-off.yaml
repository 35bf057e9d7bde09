# The only consumer starts at 3 s, and is cut off until 14 s.
name: late-consumer-cut-off
duration: 25s
streams: [{name: orders, producers: [{rate: 10}], consumers: [{start: 3s}]}]
systems: {kafka: {version: "4.4", brokers: 3, topic: {replication.factor: 3}}}
faults: [{at: 2s, duration: 12s, action: partition, selector: consumer-0}]
expect: {all: [reads_stopped >= 10s, write_downtime == 0s]}
