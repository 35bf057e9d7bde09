name: sync-over-wan
duration: 25s
systems: {kafka: {version: "4.1"}}
streams: [{producers: [{rate: 20, send: sync}], consumers: [{}]}]
faults: [{at: 4s, duration: 10s, action: delay, between: [producers, brokers], latency: 60ms}]
