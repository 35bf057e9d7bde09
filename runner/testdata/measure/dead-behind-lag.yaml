# A partition stays dead while its consumer catches up on the others after the load.
name: dead-behind-lag
duration: 20s
streams: [{name: orders, partitions: 3, producers: [{rate: 21, route: each}], consumers: [{process: 80ms}]}]
systems: {kafka: {version: "4.4", brokers: 3, topic: {replication.factor: 1}}}
faults: [{at: 5s, permanent: true, action: kill, selector: leader(orders-0)}]
expect: {all: [{check: read_outage < 1000s, because: it has no end}]}
