# A periodic check ends an alarm only once there is space.
name: alarm-ends-after-its-fault
duration: 120s
systems:
  rabbitmq: {version: "3.12", queue: {x-queue-type: quorum}}
streams: [{name: q, partitions: 1, producers: [{rate: 60}], consumers: [{count: 2, prefetch: 100, process: 10ms, heartbeat: 20}]}]
faults: [{at: 10s, duration: 80s, action: pause, selector: consumer-0}, {at: 30s, duration: 30s, action: disk-full, free: 20MB, selector: n3}]
x-view: result
x-must:
  - {side: write, kind: down, rule: rabbitmq.disk-alarm, host: n3}
  - {side: write, until: "until disk space on n3 is freed, and then until n3 next checked"}
