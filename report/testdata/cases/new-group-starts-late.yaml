# The count leaves out the 200 earlier messages.
name: new-group-starts-late
duration: 60s
systems: {kafka: {version: "2.7"}}
streams: [{name: t, partitions: 2, producers: [{rate: 10}], consumers: [{start: 20s, group: new}]}]
x-must:
  - {harm: skipped, rule: kafka.no-commit, count: ..100}
  - {event: harm, text: "messages from before its start are not counted"}
