# Keys change their queues while a broker group is away, which the order within each queue does not show.
name: keys-move-with-the-route
duration: 60s
systems: {rocketmq: {version: "4.9", brokerGroups: 2, producer: {pollNameServerInterval: 2000}}}
streams: [{name: t, partitions: 1, producers: [{rate: 10, keys: 4, send: sync}], consumers: [{orderly: true, process: 400ms}]}]
faults: [{at: 15s, duration: 10s, action: kill, selector: master(a)}]
x-must:
  - {text: "of the messages came after a later one with the same key"}
x-must-not:
  - {harm: reordered}
