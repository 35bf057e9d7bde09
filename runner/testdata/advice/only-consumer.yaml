name: only-consumer
duration: 20s
systems: {rabbitmq: {version: "4.1", nodes: 1}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 5s, duration: 10s, action: client-crash, selector: consumer-0}]
