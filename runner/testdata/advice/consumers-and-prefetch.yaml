name: consumers-and-prefetch
duration: 110s
systems: {rabbitmq: {version: '4.0', queue: {x-queue-type: quorum, x-delivery-limit: 3}}}
streams: [{name: q, partitions: 1, producers: [{rate: 45}], consumers: [{process: 30ms}]}]
faults: [{at: 20s, duration: 5s, action: kill, selector: n2}, {at: 45s, duration: 20s, action: stop, selector: n1}]
expect: {rabbitmq: [peak_lag < 100]}
