# Nothing fails. One consumer needs longer than the SLO for each message, and the deliveries of the other end each silence.
name: unequal-consumers
duration: 30s
streams: [{name: orders, partitions: 2, producers: [{rate: 0.5, route: each}], consumers: [{process: 3s}, {process: 500ms}]}]
systems: {kafka: {version: "4.4", brokers: 3}, rocketmq: {version: "4.9", slaves: 0}, rabbitmq: {version: "4.3", nodes: 1}}
expect: {all: [read_downtime == 0s, read_availability == 100%]}
