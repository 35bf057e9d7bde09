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
x-says:
  - "max.poll.interval.ms=300000 and is evicted from group g (the first of 6 times"
  - "still unread"
