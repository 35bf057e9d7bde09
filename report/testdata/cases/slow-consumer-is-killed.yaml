# A poll takes 200 s, so each consumer is killed 30 s after it was told to stop.
name: slow-consumer-is-killed
duration: 90s
streams: [{name: t0, partitions: 2, backlog: {messages: 1200}, producers: [{rate: 1}], consumers: [{count: 2, process: 400ms}]}]
systems:
  kafka: {version: "4.1", broker: {offsets.topic.num.partitions: 3}}
operations: [{at: 10s, do: restart-client, selector: consumers}]
x-must:
  - {event: failure, host: consumer-0, at: 40..40.1, text: "grace period"}
  - {event: failure, host: consumer-1, at: 70..70.1, text: "grace period"}
  - {harm: duplicate, rule: harm.outlasted-grace}
