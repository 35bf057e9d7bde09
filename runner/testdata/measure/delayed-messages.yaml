# The consumer dies for good, and the messages are delayed for longer than the load lasts.
name: delayed-messages
duration: 20s
drain: {limit: 60s}
streams: [{name: orders, producers: [{rate: 10, delayTimeLevel: 4}], consumers: [{}]}]
systems: {rocketmq: {version: "4.9"}}
faults: [{at: 5s, permanent: true, action: client-crash, selector: consumer-0}]
expect: {all: [read_availability == 0%, read_downtime > 20s]}
