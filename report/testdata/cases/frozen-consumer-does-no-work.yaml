# 100 messages take 10 s, and the pause adds its 8 s to that.
name: frozen-consumer-does-no-work
duration: 30s
systems: {rabbitmq: {version: "3.13", nodes: 1}}
streams: [{name: q, producers: [{rate: [{from: 0s, rate: 0}, {from: 3s, rate: 100}, {from: 4s, rate: 0}]}], consumers: [{process: 100ms, prefetch: 100}]}]
faults: [{at: 5s, duration: 8s, action: pause, selector: consumer-0}]
expect: {rabbitmq: [e2e_max in 16s..18s]}
x-view: result
x-must:
  - {side: read, rule: common.client-paused, host: consumer-0}
