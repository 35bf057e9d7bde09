# The long waits of the first stall do not make the second one lag.
name: two-stalls-with-idle-time
duration: 100s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t, partitions: 4, producers: [{rate: 100, send: sync, maxInFlight: 8}], consumers: [{count: 2, messageModel: BROADCASTING}]}]
faults: [{at: 22s, action: stop, selector: primary, duration: 10s}]
operations: [{at: 15s, do: restart-client, selector: consumers, took: 12s, pause: 5s}]
x-says:
  - "reads by consumer-0 resume after 9.4 s of downtime"
  - "consumer-0 keeps using broker-a-1 instead of the master broker-a-0 until it next polls a NameServer for the route"
