# The writes get through on the other group just before their master is back.
name: keys-move-before-restart
duration: 130s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams:
  - name: orders
    partitions: 2
    producers: [{rate: 40, send: sync, keys: 20}]
    consumers: [{count: 2, orderly: true, process: 5ms}]
faults:
  - {at: 15s, duration: 30s, action: client-crash, selector: consumer-0}
  - {at: 25s, duration: 15s, action: stop, selector: master(b)}
x-race:
  - {side: write, kind: down, to: ..43}
x-must:
  - {side: write, kind: down, entry: stands}
