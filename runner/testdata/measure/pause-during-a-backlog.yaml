# The consumer is paused for 2 s, while most partitions wait for much longer until it gets to their backlog.
name: pause-during-a-backlog
duration: 20s
streams: [{name: orders, partitions: 4, backlog: {messages: 1500}, producers: [{rate: 10}], consumers: [{process: 20ms}]}]
systems: {kafka: {version: "4.4", brokers: 3}, rocketmq: {version: "4.9", slaves: 0}, rabbitmq: {version: "4.3", nodes: 1}}
faults: [{at: 10s, duration: 2s, action: pause, selector: consumer-0}]
expect: {all: [read_downtime in 1900ms..3s, read_availability < 70%]}   # the messages of 8 of 18 s wait in the pause
