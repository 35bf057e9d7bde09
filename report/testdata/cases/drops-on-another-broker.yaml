# The drops are not those of the queues that resume.
name: drops-on-another-broker
duration: 120s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams:
  - {name: ev, partitions: 2, producers: [{rate: 60, send: oneway}], consumers: [{count: 1}]}
faults: [{at: 20s, duration: 50s, action: disk-full, selector: broker-a-0, fill: 95%}, ]
operations: [{at: 45s, do: restart, order: [broker-b-0]}]
x-race:
  - {side: write, kind: down, from: 44..46}
x-must:
  - {side: write, kind: down, entry: resumed, from: 44..46}
