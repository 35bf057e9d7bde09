# The other faults move the restart, but do not cause its downtime.
name: restart-that-is-only-postponed
duration: 110s
seed: 1
systems:
  kafka: {version: "4.2", topic: {min.insync.replicas: 2}}
streams: [{name: ev, partitions: 3, producers: [{rate: 60, keys: 30, maxInFlight: 1000}], consumers: [{count: 1}]}]
faults: [{at: 10s, action: kill, selector: "controller-1+controller-2", duration: 30s, mode: all},{at: 20s, action: kill, selector: "broker-2", duration: 15s},]
operations: [{at: 30s, do: restart-client, selector: producers, took: 2s}]
x-reruns: true
x-must:
  - {harm: failed, rule: harm.producer-down, host: producer-0}
x-must-not:
  - {rule: harm.producer-down, needs: fault-2}
  - {rule: common.client-down, needs: fault-2}
