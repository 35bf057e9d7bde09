# Sends fail at once for 40 s. Many of the random breaks between them are longer than twice the average.
name: random-arrivals
duration: 50s
streams: [{name: orders, producers: [{rate: 2, arrivals: poisson, send: sync}], consumers: [{}]}]
systems: {rocketmq: {version: "4.9", slaves: 0}}
faults: [{at: 5s, duration: 40s, action: kill, selector: primary}]
expect: {all: [write_outage > 36s]}
