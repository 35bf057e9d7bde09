# The last message before a pause of the load is late. It stands for 2 of the 9.5 s in which messages were due or waiting.
name: full-speed-then-nothing
duration: 60s
network: {latency: 5ms}
streams: [{name: orders, producers: [{rate: [{from: 0s, rate: max}, {from: 10s, rate: 0}], send: sync}], consumers: [{}]}]
systems: {rabbitmq: {version: "4.3", nodes: 1}}
faults: [{at: 9500ms, duration: 2s, action: pause, selector: primary}]
expect: {all: [write_availability in 65%..90%, write_downtime in 1900ms..2100ms]}
