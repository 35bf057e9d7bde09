name: new-mirror-is-not-paused
duration: 25s
slo: 100ms
systems: {rabbitmq: {version: "3.12", nodes: 2, policy: {ha-mode: all, ha-sync-mode: automatic}}}
streams: [{name: q, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 3s, duration: 5s, action: kill, selector: n1}]
x-must:
  - {side: write, rule: rabbitmq.mirror-starting, host: n1}
x-must-not:
  - {rule: rabbitmq.queue-paused}
  - {rule: common.server-paused}
