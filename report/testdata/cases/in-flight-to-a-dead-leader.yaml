# The sends end with their own timeout, long after the failover.
name: in-flight-to-a-dead-leader
duration: 90s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {replication.factor: 3}, producer: {acks: 1, retries: 0}}
streams: [{name: t, producers: [{rate: 50}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 10s, action: partition, selector: broker-1, port: replication}, {at: 23s, duration: 25s, action: power-loss, selector: broker-1}]
x-must:
  - {harm: unknown, rule: kafka.request-to-former-leader, host: producer-0}
  - {event: harm, names: retries=0}
