# Refused connections end a session as a network partition does.
name: refused-member-keeps-its-partitions
duration: 70s
systems: {kafka: {version: "4.1"}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{count: 2, session.timeout.ms: 10000}]}]
faults: [{at: 10s, duration: 30s, action: reset, between: [consumer-0, brokers]}]
x-must:
  - {side: read, rule: kafka.member-session, host: consumer-0, setting: consumer.session.timeout.ms}
x-must-not:
  - {setting: consumer.session.timeout.ms=45000}
