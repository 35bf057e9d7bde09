name: two-causes-of-loss
duration: 20s
systems: {rabbitmq: {version: "3.13", nodes: 1}}
streams: [{name: q, producers: [{rate: 20, confirms: false}], consumers: [{ack: auto, process: 80ms}]}]
faults:
  - {at: 6s, duration: 1s, action: client-crash, selector: consumer-0}
  - {at: 12s, duration: 3s, action: partition, between: [producer-0, n1]}
  - {at: 14s, duration: 1s, action: reset, between: [producer-0, n1]}
