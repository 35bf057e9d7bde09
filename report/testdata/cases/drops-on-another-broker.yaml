# The drops are not those of the queues that resume.
name: drops-on-another-broker
duration: 120s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams:
  - {name: ev, partitions: 2, producers: [{rate: 60, send: oneway}], consumers: [{count: 1}]}
faults: [{at: 20s, duration: 50s, action: disk-full, selector: broker-a-0, fill: 95%}, ]
operations: [{at: 45s, do: restart, order: [broker-b-0]}]
x-says:
  - "resume after 6.9 s of downtime"
x-never:
  - "acknowledged next are lost"
  - "before that"
