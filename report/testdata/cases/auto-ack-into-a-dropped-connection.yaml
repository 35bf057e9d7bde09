# A load balancer has dropped the connection.
name: auto-ack-into-a-dropped-connection
duration: 180s
systems: {rabbitmq: {version: "3.11", broker: {heartbeat: 0}}}
streams: [{name: q, producers: [{rate: [{from: 0s, rate: 20}, {from: 10s, rate: 0}, {from: 90s, rate: 20}]}], consumers: [{count: 1, ack: auto, idleTimeout: 60s, heartbeat: 0}]}]
x-view: result
x-must:
  - {side: read, rule: common.idle-connection-dropped}
