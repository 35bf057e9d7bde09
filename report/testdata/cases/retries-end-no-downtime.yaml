# Deliveries from the retry topic do not show that a queue has an owner.
name: retries-end-no-downtime
duration: 100s
systems:
  rocketmq: {version: "4.9", mode: classic, slaves: 0, brokerGroups: 2}
streams: [{name: ev, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{count: 2, fail: 10%, maxReconsumeTimes: 2}]}]
faults: [{at: 20s, duration: 40s, action: stop, selector: broker-b-0}, ]
x-must:
  - {side: read, kind: down, entry: resumed, rule: rocketmq.route-lacks-master}
