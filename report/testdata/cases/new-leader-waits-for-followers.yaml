# An outage and a failed send that are over within a few samples have their own causes.
name: new-leader-waits-for-followers
duration: 12s
slo: 50ms
systems:
  kafka: {version: "3.9", coordination: kraft, producer: {retries: 0, enable.idempotence: false}}
streams: [{name: orders, producers: [{rate: 100}], consumers: [{count: 1}]}]
faults: [{at: 5s, action: stop, selector: primary, duration: 5s}]
x-must:
  - {side: write, kind: down, rule: kafka.first-fetch, host: broker-2}
  - {harm: unknown, rule: common.stopping, host: broker-1}
