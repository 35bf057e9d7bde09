# The only broker dies for good less than one SLO before the load ends.
name: dead-at-the-end
duration: 20s
slo: 15s
streams: [{name: orders, producers: [{rate: 5}], consumers: [{}]}]
systems: {rabbitmq: {version: "4.3", nodes: 1}}
faults: [{at: 6s, permanent: true, action: kill, selector: primary}]
expect: {all: [{check: write_outage < 1s, because: it has no end}, {check: writes_stopped < 1s, because: it has no end}]}
