name: few-threads
duration: 20s
systems: {rabbitmq: {version: "4.1", nodes: 1}}
streams: [{name: t, producers: [{rate: 30, send: sync, maxInFlight: 2}], consumers: [{}]}]
faults: [{at: 2s, duration: 10s, action: delay, between: [producer-0, n1], latency: 100ms}]
