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
x-view: result
x-must:
  - {harm: waiting, rule: common.slow-consumer, host: consumer-1, names: 200}
