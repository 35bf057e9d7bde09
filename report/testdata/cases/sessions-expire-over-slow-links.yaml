# Partitions go offline although their brokers run.
name: sessions-expire-over-slow-links
seed: 2
duration: 90s
systems:
  kafka: {version: "2.4"}
streams: [{name: orders, partitions: 6, producers: [{rate: 200}], consumers: [{group: a}, {group: b}, {group: c}]}]
faults: [{at: 5s, duration: 70s, action: bandwidth, selector: "broker-2", rate: 3Mbit}, {at: 5s, duration: 70s, action: bandwidth, selector: "broker-3", rate: 3Mbit}, {at: 20s, duration: 25s, action: kill, selector: "broker-1"}, ]
x-must:
  - {event: noticed, text: "which deletes the ephemeral node"}
