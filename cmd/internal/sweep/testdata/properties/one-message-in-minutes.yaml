# The consumer finishes one message before the drain ends. The others are unread, and their wait is too short for an incident.
name: one-message-in-minutes
duration: 10s
drain: {quiet: 320s, limit: 6m}
streams: [{name: orders, partitions: 2, producers: [{rate: 5, route: each}], consumers: [{process: 200s}]}]
systems:
  kafka: {version: "4.1"}
