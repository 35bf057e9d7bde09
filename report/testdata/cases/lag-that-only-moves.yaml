# Without the crash of the coordinator the same lag comes earlier.
name: lag-that-only-moves
duration: 140s
systems:
  kafka: {version: "4.1", assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]], topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 12, producers: [{rate: 60, keys: 100}], consumers: [{count: 4, group.protocol: consumer, process: 20ms}]}]
faults: [{at: 15s, duration: 100s, action: client-crash, selector: consumer-1, },{at: 40s, duration: 20s, action: kill, selector: group-coordinator(g), },]
x-reruns: true
x-must:
  - {side: read, kind: lagging, rule: backlog.after-downtime}
x-must-not:
  - {side: read, kind: lagging, needs: fault-2}
