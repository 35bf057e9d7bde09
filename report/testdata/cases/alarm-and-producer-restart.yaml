name: alarm-and-producer-restart
duration: 20s
systems:
  rabbitmq: {version: "4.1", nodes: 1, producer: {confirms: false}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{count: 1}]}]
faults: [{at: 5s, duration: 10s, action: memory, selector: n1, used: 90%}, {at: 10s, duration: 2s, action: client-crash, selector: producer-0}]
x-view: result
x-must:
  - {harm: lost, rule: harm.still-waiting, host: producer-0}
