# Only one member still has the failed broker in its route.
name: member-with-a-dead-nameserver
duration: 200s
systems:
  rocketmq: {version: "4.3", brokerGroups: 3, slaves: 0, nameservers: 3}
streams:
  - {name: t, partitions: 4, producers: [{rate: 30, send: sync, maxInFlight: 50}], consumers: [{count: 2}]}
faults: [{at: 20s, action: power-loss, selector: broker-a-0+namesrv-1, mode: all}]
x-must:
  - {side: read, rule: rocketmq.stuck-on-nameserver, host: consumer-0}
x-must-not:
  - {rule: rocketmq.queue-unassigned}
