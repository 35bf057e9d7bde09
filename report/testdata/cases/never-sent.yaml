# Messages that a dead producer never sends are no failed sends.
name: never-sent
duration: 10s
systems:
  kafka: {version: "3.9", coordination: kraft}
streams: [{name: orders, producers: [{rate: 10}], consumers: [{count: 1}]}]
faults: [{at: 3s, action: client-crash, selector: producer-0, duration: 3s}]
x-must:
  - {harm: failed, status: unsent, count: 30, from: 3..3.1}
x-must-not:
  - {text: "sends fail"}
