# The timeline names the coordinator, and why a consumer takes long to shut down.
name: slow-close-in-a-deployment
duration: 100s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}
streams:
  - name: orders
    partitions: 6
    producers: [{count: 2, rate: 90, keys: 60}]
    consumers: [{count: 3, process: 10ms}]
operations:
  - {at: 20s, do: restart-client, selector: consumers, took: 8s, pause: 5s}
faults:
  - {at: 24s, action: kill, selector: group-coordinator(g), duration: 30s}
x-must:
  - {event: fault, text: "coordinator of group g"}
