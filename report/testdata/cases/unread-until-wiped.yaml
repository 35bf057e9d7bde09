# The lost messages had waited for a consumer that was stuck.
name: unread-until-wiped
duration: 120s
zones: [a, b, c]
systems:
  kafka: {version: "3.9", coordination: kraft, brokers: 6, topic: {min.insync.replicas: 2}}
streams: [{name: orders, partitions: 6, producers: [{rate: 100, maxInFlight: 1000}], consumers: [{count: 2}]}]
faults: [{at: 20s, duration: 20s, action: power-loss, selector: zone(a)}, {at: 60s, duration: 20s, action: wipe, selector: broker-2+broker-3, mode: all}, ]
x-race:
  - {side: read, kind: down, open: true}
x-must:
  - {side: read, kind: down, open: true, partition: orders-0, partitions: 1}
