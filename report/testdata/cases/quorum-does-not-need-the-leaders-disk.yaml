# The followers are a majority without the leader's disk.
name: quorum-does-not-need-the-leaders-disk
duration: 90s
seed: 2
systems:
  rabbitmq: {version: "4.0"}
streams: [{name: t, queue: {x-queue-type: quorum}, producers: [{count: 2, rate: 50}], consumers: [{count: 2, process: 10ms, prefetch: 10}]}]
faults: [{at: 15s, duration: 30s, action: disk-stall, selector: n1}, {at: 20s, duration: 20s, action: loss, between: [consumer-0, brokers], percent: 30%}]
x-must:
  - {side: read, rule: common.packet-loss, host: [consumer-0, n1]}
x-must-not:
  - {rule: common.disk-stalled}
