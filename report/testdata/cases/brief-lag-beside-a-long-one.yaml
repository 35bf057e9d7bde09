# A consumer that is behind briefly does not share the long lag of another.
name: brief-lag-beside-a-long-one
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
x-must:
  - {side: read, kind: lagging, open: true, partition: jobs-3, partitions: 1}
x-must-not:
  - {side: read, kind: lagging, open: true, partition: jobs-2}
