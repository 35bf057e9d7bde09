# A slow consumer fails on 2 % of its messages, and skips them. Its partitions take turns.
name: slow-consumer-skips
duration: 30s
streams: [{name: orders, partitions: 4, producers: [{rate: 100}], consumers: [{process: 20ms, fail: 2%}]}]
systems: {kafka: {version: "4.4", brokers: 3}}
expect: {all: [read_downtime == 0s, read_availability in 96%..99.5%]}
