# Nothing expires unless both consumers crash.
name: expired-because-expired
duration: 50s
systems:
  rabbitmq: {version: "4.3"}
streams:
  - {name: jobs, queue: {x-message-ttl: 5000}, producers: [{rate: 20}], consumers: [{count: 3, prefetch: 5, process: 80ms}]}
faults:
  - {at: 10s, duration: 30s, action: client-crash, selector: consumer-0}
  - {at: 15s, duration: 30s, action: client-crash, selector: consumer-1}
x-view: report
x-golden: true
x-must:
  - {harm: lost, expired: true, setting: queue.x-message-ttl=5000}
  - {side: read, kind: lagging, fault: [fault-1, fault-2]}
