name: idempotence-with-a-pause
duration: 130s
systems: {kafka: {version: '2.7', topic: {min.insync.replicas: 2}}}
streams: [{name: t0, partitions: 3, producers: [{rate: 60, acks: all}], consumers: [{count: 1}]}]
faults: [{at: 18s, duration: 70s, action: stop, selector: broker-1}]
expect: {kafka: [reordered == 0]}
