# One dead broker blocks a synchronous producer, and two consumers then read the same queues.
name: synchronous-sender-blocks-all
seed: 6
duration: 90s
streams: [{name: orders, partitions: 4, producers: [{rate: 20, send: sync}], consumers: [{count: 2}]}]
systems: {rocketmq: {version: "4.9", brokerGroups: 2}}
faults: [{at: 15s, duration: 30s, action: power-loss, selector: master(a)}]
x-says:
  - "writes are down for 60.0 s"
  - "the producer sends synchronously"
  - "no working leader or master for broker-a"
  - "for 68 of them, broker-a-0 lost power, and came back without the group's latest committed offsets"
  - "two consumers had each assigned"
x-never:
  - "of 8 queues) resume after 60"
