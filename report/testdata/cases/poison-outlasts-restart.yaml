# The poison message blocks its partition before, during and after the consumer's restart.
name: poison-outlasts-restart
duration: 80s
systems:
  kafka: {version: "3.9", coordination: kraft}
streams: [{name: t, partitions: 3, producers: [{rate: 30}], consumers: [{count: 1, process: 5ms, poison: [p0-200]}]}]
faults: [{at: 20s, duration: 10s, action: kill, selector: broker-2}]
operations: [{at: 40s, do: restart-client, selector: consumers, took: 3s}]
drain: {quiet: 20s}
x-must:
  - {side: read, rule: kafka.poison-message, host: consumer-0}
