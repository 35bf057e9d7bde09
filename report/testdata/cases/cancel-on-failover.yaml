# The consumer leaves a healthy node because its subscription is cancelled.
name: cancel-on-failover
duration: 150s
systems:
  rabbitmq: {version: "3.7", broker: {cluster_partition_handling: autoheal}, policy: {ha-mode: all}}
streams: [{name: t0, home: n1, producers: [{rate: 40, at: n2}], consumers: [{at: n3, prefetch: 50, x-cancel-on-ha-failover: true}]}]
faults: [{at: 15s, action: pause, selector: n1, duration: 90s}]
x-must:
  - {event: noticed, host: consumer-0, text: "cancels the subscription"}
