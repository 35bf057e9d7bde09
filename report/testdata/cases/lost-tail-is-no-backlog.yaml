# Messages that a crash destroyed do not wait.
name: lost-tail-is-no-backlog
duration: 100s
seed: 2
systems:
  rocketmq: {version: "5.3", mode: classic, slaves: 0, broker: {transientStorePoolEnable: true}}
streams:
  - name: ev
    partitions: 4
    producers: [{rate: 60, send: sync, maxInFlight: 8}]
    consumers: [{process: 20ms}]
faults:
  - {at: 25s, duration: 15s, action: kill, selector: primary, }
x-says:
  - "after up to 1.9 s of downtime"
x-never:
  - "15.1 s of downtime"
