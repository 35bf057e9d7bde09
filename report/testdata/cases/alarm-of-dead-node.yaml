# An alarm outlives its node.
name: alarm-of-dead-node
duration: 60s
systems: {rabbitmq: {version: "3.13"}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n1}], consumers: [{at: n1}]}]
faults: [{at: 5s, duration: 15s, action: memory, selector: n3, used: 80%}, {at: 15s, duration: 10s, action: power-loss, selector: n3}]
x-must:
  - {side: write, rule: rabbitmq.stale-alarm, host: n3, setting: broker.net_ticktime}
