# A failed member is one cause, whether it holds a partition or holds up the rebalance.
name: two-sessions-outlive-a-deployment
duration: 100s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}
streams:
  - name: orders
    partitions: 6
    producers: [{rate: 90, keys: 60}]
    consumers: [{count: 3, group: billing, process: 5ms, request.timeout.ms: 4000}] # close() gives up before the coordinator is replaced
operations:
  - {at: 15s, do: restart-client, selector: consumers, took: 6s, pause: 8s}
faults:
  - {at: 27s, duration: 30s, action: kill, selector: group-coordinator(billing)}
x-must:
  - {side: read, kind: down, entry: resumed, rule: [kafka.member-session, wait.several-clients]}
  - {event: operation, host: consumer-2}
