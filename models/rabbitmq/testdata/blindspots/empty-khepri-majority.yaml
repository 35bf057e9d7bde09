name: empty-khepri-majority
duration: 50s
streams: [{name: t, home: n1, producers: [{at: n1, rate: 5}], consumers: [{at: n1}]}]
systems:
  rabbitmq: {version: "4.2", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {at: 5s, duration: 5s, action: wipe, selector: brokers, mode: all}
