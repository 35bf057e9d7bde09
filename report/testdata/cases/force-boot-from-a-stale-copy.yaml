# No promotion is involved in this loss.
name: force-boot-from-a-stale-copy
duration: 120s
systems:
  rabbitmq: {version: "3.7", nodes: 2, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - name: t0
    partitions: 1
    producers: [{rate: 50}]
    consumers: [{prefetch: 10, process: 25ms}]
faults:
  - {at: 15s, action: stop, selector: n1, duration: 40s}
  - {at: 35s, action: stop, selector: n2, duration: 55s}
operations:
  - {at: 50s, do: force-boot, node: n1}
x-must:
  - {harm: lost, cause: discarded-after-partition, by: force_boot, rule: harm.not-guaranteed}
x-must-not:
  - {names: ha-promote-on-failure}
