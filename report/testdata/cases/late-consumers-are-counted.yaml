# The header counts the consumers that start late.
name: late-consumers-are-counted
duration: 10s
streams: [{name: t, partitions: 4, producers: [{rate: 10}], consumers: [{}, {count: 3, start: 4s}]}]
systems:
  kafka: {version: "3.9", coordination: kraft}
x-must:
  - {event: scene, text: "3 consumers start at 4 s"}
