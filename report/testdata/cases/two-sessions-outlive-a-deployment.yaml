# A failed member is one cause, whether it holds a partition or holds up the rebalance.
name: two-sessions-outlive-a-deployment
duration: 100s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}
streams:
  - name: orders
    partitions: 6
    producers: [{rate: 90, keys: 60}]
    consumers: [{count: 3, group: billing, process: 5ms}]
operations:
  - {at: 15s, do: restart-client, selector: consumers, took: 6s, pause: 8s}
faults:
  - {at: 27s, duration: 30s, action: kill, selector: group-coordinator(billing)}
x-says:
  - "consumer-2 has shut down, and is started again at 79.0 s"
  - "(a part of this traffic had resumed at 125.3 s)"
x-never:
  - "during a part of that time"
