# One consumer handles 10 of the 15 messages/s. Of four, two crash, and the other two keep up.
name: one-of-two-consumers-crashes
duration: 30s
systems: {rabbitmq: {version: "4.1", nodes: 1}}
streams: [{name: t, producers: [{rate: 15}], consumers: [{count: 2, prefetch: 1, process: 100ms}]}]
faults: [{at: 5s, duration: 9s, action: client-crash, selector: consumer-1}]
