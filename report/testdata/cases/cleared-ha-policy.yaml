# A cleared policy is not blamed.
name: cleared-ha-policy
duration: 30s
systems: {rabbitmq: {version: "3.13"}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 10s, action: kill, selector: n1}]
operations: [{at: 1s, do: set-policy, name: ha, pattern: ".*", definition: {ha-mode: all}}, {at: 5s, do: clear-policy, name: ha}]
x-must:
  - {side: write, rule: rabbitmq.unreplicated-queue}
x-must-not:
  - {setting: policy.ha-sync-mode}
