# The consumer gains about 2 messages/s on the load, so the backlog of a failover of 9 s takes it over a minute.
name: lag-outlasts-a-failover
duration: 120s
systems:
  kafka: {version: "4.1", brokers: 3}
streams:
  - {name: events, partitions: 1, producers: [{rate: 20}], consumers: [{process: 45ms}]}
faults:
  - {at: 15s, duration: 20s, action: kill, selector: primary}
x-view: report
x-must:
  - {side: read, kind: lagging, length: 50..110}
  - {text: "; reads lagged (peak lag"}
