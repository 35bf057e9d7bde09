# Nothing fails, and the drain ends before the consumer has caught up.
name: slow-until-the-end
duration: 10s
drain: {limit: 20s}
streams: [{name: orders, producers: [{rate: 20}], consumers: [{process: 300ms}]}]
systems: {kafka: {version: "4.4", brokers: 3}, rocketmq: {version: "4.9", slaves: 0}, rabbitmq: {version: "4.3", nodes: 1}}
expect: {all: [waiting > 0, read_availability == 100%, read_downtime == 0s]}
