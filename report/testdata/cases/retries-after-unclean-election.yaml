# The new leader rejects the first requests, and their retries arrive late. The election has truncated none of them.
name: retries-after-unclean-election
duration: 30s
streams: [{name: pay, producers: [{rate: 5}], consumers: [{start: drain}]}]
systems:
  kafka:
    version: "2.4"
    brokers: 3
    controller: broker-3
    assignment: [[1, 2]]
    topic: {replication.factor: 2, unclean.leader.election.enable: true}
    broker: {replica.lag.time.max.ms: 3000}
    producer: {acks: all}
faults:
  - {at: 3s, duration: 10s, action: stop, selector: broker-2}
  - {at: 10s, duration: 15s, action: kill, selector: broker-1}
x-race:
  - {harm: reordered}
x-must:
  - {harm: reordered, by: max.in.flight.requests.per.connection=5, rule: harm.not-guaranteed}
