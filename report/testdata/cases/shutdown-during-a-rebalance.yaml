# A cooperative member reads on while the group waits for a frozen one, and close() cannot commit that.
name: shutdown-during-a-rebalance
duration: 50s
systems:
  kafka: {version: "4.1", consumer: {partition.assignment.strategy: cooperative-sticky}}
streams: [{name: t, partitions: 3, producers: [{rate: 15, route: each}], consumers: [{count: 3}]}]
operations:
  - {at: 4s, do: pause-client, selector: consumer-2}
  - {at: 5s, do: restart-client, selector: consumer-0}
  - {at: 15s, do: restart-client, selector: consumer-1}
  - {at: 20s, do: resume-client, selector: consumer-2}
x-must:
  - {harm: duplicate, rule: harm.closed-in-rebalance}
x-must-not:
  - {rule: harm.before-auto-commit}
