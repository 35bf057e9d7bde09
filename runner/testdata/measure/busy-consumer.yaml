# A partition is dead for 15 s while its consumer is fully busy with the backlog of the others.
name: busy-consumer
duration: 40s
streams: [{name: orders, partitions: 3, backlog: {messages: 1500}, producers: [{rate: 6, route: each}], consumers: [{process: 40ms, max.partition.fetch.bytes: 5000}]}]
systems: {kafka: {version: "4.4", brokers: 3, topic: {replication.factor: 1}}}
faults: [{at: 5s, duration: 15s, action: kill, selector: leader(orders-0)}]
expect: {all: [read_outage > 15s, reads_stopped == 0s, read_availability < 100%]}
