# Three producers take three queues in turn, and so fail in bursts while one of these is dead for 30 s.
name: one-of-three-queues
duration: 60s
streams: [{name: orders, partitions: 3, producers: [{count: 3, rate: 6}], consumers: [{count: 3}]}]
systems: {rabbitmq: {version: "4.2", nodes: 3}}
faults: [{at: 5s, duration: 30s, action: kill, selector: primary}]
expect: {all: [write_outage > 28s, read_outage > 28s, reads_stopped == 0s]}
