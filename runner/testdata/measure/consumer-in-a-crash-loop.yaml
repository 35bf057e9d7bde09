# The consumer crashes four times before it has finished its message, so its work brings it no further.
name: consumer-in-a-crash-loop
duration: 20s
streams: [{name: orders, producers: [{rate: 5}], consumers: [{process: 2s}]}]
systems: {rocketmq: {version: "4.9", slaves: 0}}
faults: [{at: 3s, duration: 600ms, action: client-crash, selector: consumer-0, every: 2400ms, times: 4}]
expect: {all: [read_outage > 7s]}
