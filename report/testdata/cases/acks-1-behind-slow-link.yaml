# The loss needs the limit as well as the crash.
name: acks-1-behind-slow-link
duration: 60s
systems:
  kafka: {version: "4.0"}
streams: [{name: t0, partitions: 3, producers: [{rate: 40, acks: 1}], consumers: [{count: 1}]}]
faults: [{at: 5s, duration: 20s, action: bandwidth, between: [broker-1, brokers], rate: 50kbit}, {at: 15s, duration: 10s, action: kill, selector: broker-1}]
x-must:
  - {harm: lost, rule: [kafka.leader-alone, harm.narrow-link], host: [broker-1, broker-2], setting: producer.acks}
