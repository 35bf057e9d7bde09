# Nothing fails. The first consumer is slow, and a fast one joins it later.
name: slow-consumers
duration: 20s
streams: [{name: orders, partitions: 4, backlog: {messages: 50}, producers: [{rate: 10}], consumers: [{process: 200ms}, {start: 8s}]}]
systems:
  rabbitmq: {version: "4.3", nodes: 1}
  rocketmq: {version: "5.3", slaves: 0}
expect: {all: [write_availability == 100%, read_availability == 100%, read_downtime == 0s, peak_lag >= 45]}
