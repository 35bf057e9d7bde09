name: poll-too-long-never-advances
duration: 20m
systems:
  kafka: {version: "2.4"}
streams:
  - name: sync
    backlog: {messages: 2000}
    producers: [{rate: 0.5}]
    consumers: [{process: 700ms, enable.auto.commit: false, auto.offset.reset: earliest}]
x-view: result
x-must:
  - {harm: waiting, rule: kafka.poll-interval, host: consumer-0}
  - {harm: duplicate, rule: kafka.poll-timeout, host: consumer-0}
  - {side: read, rule: kafka.poll-interval, setting: consumer.max.poll.interval.ms=300000}
