name: more-consumers
duration: 25s
systems: {rabbitmq: {version: "4.0", nodes: 1}}
streams:
  - name: mail
    queue: {x-message-ttl: 3000}
    producers: [{rate: [{from: 0s, rate: 5}, {from: 4s, rate: 30}, {from: 16s, rate: 5}]}]
    consumers: [{count: 2, prefetch: 2, process: 200ms}]
