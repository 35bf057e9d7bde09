# The outage of a broker without the write permission ends when the producer next polls its route, within 30 s.
name: writes-go-elsewhere
duration: 140s
systems:
  rocketmq: {version: "4.9", mode: classic, brokerGroups: 2}
streams:
  - name: ev
    partitions: 4
    producers: [{rate: 60, send: async}]
    consumers: [{count: 1}]
faults:
  - {at: 15s, duration: 90s, action: disk-full, selector: broker-a-0, fill: 96%}
operations:
  - {at: 75s, do: wipe-write-perm, group: a}
x-race:
  - {side: write, rule: rocketmq.permission-removed}
x-must:
  - {side: write, rule: rocketmq.permission-removed, setting: producer.pollNameServerInterval}
  - {side: write, kind: down, to: 75..106}
