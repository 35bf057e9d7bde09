# Together they are a total outage.
name: two-incidents-cover-all-partitions
duration: 400s
systems:
  kafka: {version: "3.6", coordination: kraft}
streams:
  - {name: t, partitions: 6, producers: [{rate: 20, keys: 60}], consumers: [{count: 3, session.timeout.ms: 180000}]}
faults: [{at: 20s, action: client-crash, selector: consumers, mode: all, stagger: 15s, duration: 5s}]
x-must:
  - {metric: reads_stopped, value: 300..}
x-must-not:
  - {side: write}
  - {outage: read, scope: partial}
