# A consumer needs ten times as long for 15 s, and finishes its last slow message after that.
name: consumer-changes-its-pace
duration: 45s
streams: [{name: orders, partitions: 2, producers: [{rate: 1, route: each}], consumers: [{process: 500ms}, {process: 200ms}]}]
systems: {rabbitmq: {version: "4.3", nodes: 1}}
faults: [{at: 20s, duration: 15s, action: cpu, selector: consumer-0}]
expect: {all: [read_downtime == 0s, read_availability == 100%]}
