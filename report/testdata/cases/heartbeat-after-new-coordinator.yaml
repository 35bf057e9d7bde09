# The session counts from the last heartbeat, which the new coordinator had handled.
name: heartbeat-after-new-coordinator
duration: 130s
systems: {kafka: {version: '2.4', zookeepers: 1, producer: {acks: all}, topic: {replication.factor: 3, min.insync.replicas: 2}}}
streams: [{name: orders, partitions: 3, producers: [{rate: 100}], consumers: [{count: 1}]}]
faults: [{at: 21s, duration: 10s, action: client-crash, selector: consumers, mode: all}]
operations: [{at: 20s, do: restart, order: [broker-1, broker-2, broker-3], wait: ready, pause: 15s}]
x-must:
  - {event: failure, names: consumer-0, at: 25..33}
