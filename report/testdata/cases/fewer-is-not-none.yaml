# Some messages expire without priorities too.
name: fewer-is-not-none
duration: 100s
systems:
  rabbitmq: {version: "4.3", queue: {x-queue-type: quorum}}
streams:
  - {name: t0, producers: [{rate: 20, priority: 1, expiration: 20000}, {priority: 9, rate: [{from: 0s, rate: 5}, {from: 20s, rate: 60}, {from: 55s, rate: 5}]}], consumers: [{prefetch: 2, process: 20ms}]}
x-reruns: true
x-must:
  - {harm: lost, expired: true}
x-must-not:
  - {text: "this does not occur"}
