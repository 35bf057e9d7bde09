name: mixed-queue-types
duration: 10s
systems: {rabbitmq: {version: "4.3", nodes: 1}}
streams:
  - {name: docs, producers: [{rate: 20}], consumers: [{start: drain}]}
  - {name: ledger, queue: {x-queue-type: quorum}, producers: [{rate: 20}], consumers: [{}]}
faults: [{at: 5s, duration: 1s, action: power-loss, selector: n1}]
