# A consumer that is evicted again and again is told once.
name: poll-too-long-never-advances
duration: 20m
systems:
  kafka: {version: "2.4"}
streams:
  - name: sync
    backlog: {messages: 2000}
    producers: [{rate: 0.5}]
    consumers: [{process: 700ms, enable.auto.commit: false, auto.offset.reset: earliest}]
x-must:
  - {harm: waiting, rule: kafka.poll-interval}
  - {event: failure, host: consumer-0, names: max.poll.interval.ms=300000, at: 299..301}
x-must-not:
  - {event: failure, host: consumer-0, at: 302..}
