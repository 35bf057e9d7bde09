name: orderly-stops
title: Brokers are restarted one after the other
lesson: >-
  A broker that stops in order is taken out of the ISR first, with a new leader epoch. What it fetched before does not hold the high
  watermark back then, so its leaders do not wait for it.
seed: 4
duration: 90s
streams:
  - {name: t0, producers: [{rate: 20}], consumers: [{group: a}, {group: a-late, start: 40s}]}
  - {name: t1, producers: [{rate: 20}], consumers: [{group: b}, {group: b-late, start: 40s}]}
  - {name: t2, producers: [{rate: 20}], consumers: [{group: c}, {group: c-late, start: 40s}]}
  - {name: td0, producers: [{rate: 20}], consumers: [{group: d, start: drain}]}
  - {name: td1, producers: [{rate: 20}], consumers: [{group: e, start: drain}]}
  - {name: td2, producers: [{rate: 20}], consumers: [{group: f, start: drain}]}
systems:
  kafka: {version: "3.9", coordination: zookeeper, broker: {group.initial.rebalance.delay.ms: 0}}
faults:
  - {name: stop, at: 15s, action: stop, duration: 5s, selector: brokers, mode: all, stagger: 25s}
expect:
  kafka: [write_outage <= 2s]
