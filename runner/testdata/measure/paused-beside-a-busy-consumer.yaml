# Half of the messages of 15 s wait in a paused consumer. The work of its neighbour does not explain that.
name: paused-beside-a-busy-consumer
duration: 50s
streams: [{name: orders, producers: [{rate: 10}], consumers: [{prefetch: 100}, {process: 300ms, prefetch: 100}]}]
systems: {rabbitmq: {version: "4.3", nodes: 1}}
faults: [{at: 20s, duration: 15s, action: pause, selector: consumer-0}]
expect: {all: [read_availability in 84%..87%]}   # 70 of 480 messages
