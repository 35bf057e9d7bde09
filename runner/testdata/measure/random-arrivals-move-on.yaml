# One of two masters dies for good. The producer learns that from its route, and goes on for 20 s with the other.
name: random-arrivals-move-on
seed: 2
duration: 60s
streams: [{name: orders, partitions: 4, producers: [{rate: 2, arrivals: poisson, keys: 20}], consumers: [{}]}]
systems: {rocketmq: {version: "5.3", slaves: 0, brokerGroups: 2}}
faults: [{at: 10s, permanent: true, action: kill, selector: primary}]
expect: {all: [write_downtime in 5s..35s, read_downtime in 5s..35s]}   # the route is polled every 30 s
