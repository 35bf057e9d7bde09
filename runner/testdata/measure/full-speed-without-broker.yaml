# A producer at full speed has no connection for at least 10 of 28 s, and so begins no send.
name: full-speed-without-broker
duration: 30s
network: {latency: 5ms}
streams: [{name: orders, producers: [{rate: max, send: sync}], consumers: [{}]}]
systems: {rabbitmq: {version: "4.3", nodes: 1}}
faults: [{at: 5s, duration: 10s, action: kill, selector: primary}]
expect: {all: [write_outage > 10s, read_outage > 10s, write_availability < 65%]}
