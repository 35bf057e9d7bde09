name: oneway-to-a-full-disk
duration: 25s
systems: {rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0}}
streams: [{name: logs, producers: [{rate: 20, send: oneway}], consumers: [{count: 1}]}]
faults: [{at: 3s, action: disk-full, fill: 93%, selector: broker-b-0}]
x-must:
  - {harm: lost, rule: rocketmq.disk-full}
  - {harm: lost, rule: harm.unnoticed, by: "send: oneway"}
  - {event: failure, host: broker-b-0, at: 3..13}
  - {outage: read, scope: partial}
x-must-not:
  - {rule: harm.not-guaranteed}
