# A consumer that is still processing a message lags. It is not down.
name: one-slow-member
duration: 30s
systems:
  kafka: {version: "4.1"}
streams:
  - name: jobs
    partitions: 2
    producers: [{rate: 2, route: each}]
    consumers:
      - {process: 10ms, max.poll.records: 1}
      - {process: 200s, max.poll.records: 1}
x-must:
  - {harm: waiting, rule: common.slow-consumer, host: consumer-1, names: 200}
  - {side: read, kind: lagging, open: true}
x-must-not:
  - {side: read, kind: down}
