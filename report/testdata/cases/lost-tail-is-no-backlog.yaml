# Messages that a crash destroyed do not wait.
name: lost-tail-is-no-backlog
duration: 100s
systems:
  rocketmq: {version: "5.3", mode: classic, slaves: 0, broker: {transientStorePoolEnable: true}}
streams:
  - name: ev
    partitions: 4
    producers: [{rate: 60, send: sync, maxInFlight: 8}]
    consumers: [{process: 20ms}]
faults:
  - {at: 25s, duration: 15s, action: kill, selector: primary, }
x-race:
  - {harm: lost}
x-must:
  - {harm: lost}
x-must-not:
  - {side: read, kind: down, from: ..40}
