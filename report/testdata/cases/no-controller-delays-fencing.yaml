# A session cannot expire while there is no controller.
name: no-controller-delays-fencing
duration: 120s
systems:
  kafka: {version: "4.0", topic: {min.insync.replicas: 2}}
streams:
  - {name: ev, partitions: 3, producers: [{rate: 50}], consumers: [{count: 1}]}
faults:
  - {at: 10s, duration: 60s, action: disk-slow, selector: "controller-1+controller-2+controller-3", latency: 2500ms, mode: all}
  - {at: 30s, duration: 50s, action: kill, selector: "broker-1"}
x-must:
  - {side: write, rule: [kafka.no-election, kafka.kraft-electing]}
