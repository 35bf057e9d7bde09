# The round trips between the messages of a slow consumer add up to more than the SLO.
name: slow-consumer-fetches-one
duration: 30s
streams: [{name: orders, producers: [{rate: 200}], consumers: [{process: 20ms, prefetch: 1}]}]
systems: {rabbitmq: {version: "4.3", nodes: 1}}
expect: {all: [read_downtime == 0s, read_availability == 100%]}
