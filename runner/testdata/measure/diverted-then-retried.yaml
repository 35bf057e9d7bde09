# Sends to a stopped group are stored on the other one at once. Some then fail in the consumer, and wait in its retry topic.
name: diverted-then-retried
duration: 50s
streams: [{name: orders, partitions: 2, producers: [{rate: 40, send: sync}], consumers: [{fail: 10%}]}]
systems: {rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0}}
faults: [{at: 2s, duration: 40s, action: stop, selector: master(b)}]
expect: {all: [write_downtime == 0s, read_downtime == 0s, read_availability < 95%]}
