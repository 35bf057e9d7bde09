# A quorum queue waits for its leader's disk only while a follower is missing.
name: slow-leader-disk-needs-a-second-fault
duration: 90s
systems:
  rabbitmq: {version: "4.0"}
streams: [{name: t, queue: {x-queue-type: quorum}, producers: [{rate: 50, send: sync}], consumers: [{count: 2, process: 10ms, prefetch: 1}]}]
faults: [{at: 15s, duration: 40s, action: disk-slow, selector: n1, latency: 200ms}, {at: 25s, duration: 20s, action: stop, selector: n3}]
x-must:
  - {side: write, rule: [common.while, common.server-down, common.disk-slow], host: [n3, n1]}
