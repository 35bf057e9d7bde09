# Messages lie in the prefetch of a slow consumer until its connection is reset. At most the one in its hands is work in vain.
name: requeued-from-a-slow-consumer
duration: 40s
streams: [{name: orders, producers: [{rate: 1}], consumers: [{process: 4s, prefetch: 100}, {process: 10ms, prefetch: 100}]}]
systems: {rabbitmq: {version: "4.3", nodes: 1}}
faults: [{at: 30s, duration: 1s, action: reset, between: [consumer-0, brokers]}]
expect: {all: [read_downtime < 4s]}
