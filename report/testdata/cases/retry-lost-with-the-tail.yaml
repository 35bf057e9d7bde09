# The copy for the retry was in the tail that the broker lost.
name: retry-lost-with-the-tail
duration: 100s
systems:
  rocketmq: {version: "4.7.1", mode: classic, slaves: 0, broker: {transientStorePoolEnable: true}}
streams:
  - name: t0
    partitions: 4
    producers: [{rate: 60, send: sync, maxInFlight: 8}]
    consumers: [{count: 2, fail: 10%, process: 10ms}]
faults:
  - {at: 27s, action: power-loss, selector: primary, duration: 10s}
x-race:
  - {harm: waiting}
x-must:
  - {harm: waiting, rule: harm.retry-pending}
x-must-not:
  - {rule: rocketmq.poison-message}
