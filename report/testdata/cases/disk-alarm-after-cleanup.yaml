# A small backlog is not the cause of an alarm that outlasts a full disk.
name: disk-alarm-after-cleanup
duration: 130s
systems: {rabbitmq: {version: '3.9', broker: {net_ticktime: 20}, policy: {ha-mode: all, ha-sync-mode: automatic}}}
streams: [{name: t0, home: n1, producers: [{rate: 30, at: n1}, {rate: 30, at: n2}], consumers: [{at: n2, prefetch: 50}]}]
faults: [{at: 15s, duration: 80s, action: pause, selector: consumer-0}, {at: 40s, duration: 30s, action: disk-full, free: 30MB, selector: n3}]
x-must:
  - {side: write, rule: rabbitmq.disk-alarm, host: n3, setting: broker.disk_free_limit}
x-must-not:
  - {rule: rabbitmq.backlog-of-slow-consumers}
  - {rule: rabbitmq.backlog-unacknowledged}
  - {rule: rabbitmq.backlog-without-consumer}
