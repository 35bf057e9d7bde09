# Lag after downtime counts the messages that waited in the downtime.
name: lag-includes-its-backlog
duration: 70s
systems: {rabbitmq: {version: "4.0", queue: {x-queue-type: quorum}}}
streams: [{name: a, home: n1, producers: [{rate: 50, at: n1}], consumers: [{count: 2, orderly: true, prefetch: 20, heartbeat: 10, process: 5ms}]}]
faults: [{at: 15s, duration: 40s, action: partition, between: [consumer-0, brokers]}]
x-must:
  - {side: read, kind: lagging, rule: backlog.after-downtime, wait: 20.., count: 1000..}
