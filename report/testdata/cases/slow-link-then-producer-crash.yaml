# A slow link only delays messages; the crash loses them.
name: slow-link-then-producer-crash
duration: 60s
systems:
  rabbitmq: {version: "3.12"}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 200, confirms: false, heartbeat: 5s}], consumers: [{prefetch: 50}]}
faults:
  - {at: 5s, duration: 40s, action: bandwidth, between: [producers, brokers], rate: 1Mbit}
  - {at: 30s, duration: 10s, action: client-crash, selector: producer-0}
x-must:
  - {harm: lost, rule: harm.still-waiting, host: producer-0}
  - {side: read, rule: common.bandwidth-limit, host: [producer-0, n1]}
