name: only-consumer
duration: 30s
systems: {rabbitmq: {version: "4.1", nodes: 1}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 5s, duration: 20s, action: client-crash, selector: consumer-0}]
