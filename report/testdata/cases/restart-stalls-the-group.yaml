name: restart-stalls-the-group
duration: 150s
drain: {limit: 10s}
systems:
  kafka: {version: "2.4"}
streams:
  - name: jobs
    partitions: 4
    producers: [{rate: 2, route: each}]
    consumers:
      - {count: 3, process: 100ms, max.poll.records: 1}
      - {count: 1, process: 100s, max.poll.records: 1}
faults:
  - {at: 20s, action: client-crash, selector: consumer-0, duration: 5s}
x-view: result
x-must:
  - {side: read, rule: kafka.rebalance-awaits-poll, host: consumer-3}
x-must-not:
  - {side: read, kind: down, partition: jobs-3}   # it waits for its own consumer
