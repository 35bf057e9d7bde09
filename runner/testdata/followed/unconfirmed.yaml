name: unconfirmed
duration: 20s
streams: [{name: pay, producers: [{rate: 5}], consumers: [{count: 1}]}]
systems:
  kafka: {version: "4.1", producer: {acks: 0, enable.idempotence: false}}
faults:
  - {at: 3s, duration: 1s, action: power-loss, selector: primary}
