# The node returns after the load. Its queue has dropped every message since the crash, so no delivery shows that reads work again.
name: dropped-until-the-end
duration: 20s
streams: [{name: orders, producers: [{rate: 5, at: n2}], consumers: [{}]}]
systems: {rabbitmq: {version: "3.10"}}
faults: [{at: 5s, duration: 15s, action: kill, selector: primary}]
expect: {all: [lost > 0, read_outage >= 14s, {check: problems == 1, because: only the loss}]}
