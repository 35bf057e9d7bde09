# The long waits of the first stall do not make the second one lag.
name: two-stalls-with-idle-time
duration: 100s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t, partitions: 4, producers: [{rate: 100, send: sync, maxInFlight: 8}], consumers: [{count: 2, messageModel: BROADCASTING}]}]
faults: [{at: 22s, action: stop, selector: primary, duration: 10s}]
operations: [{at: 15s, do: restart-client, selector: consumers, took: 12s, pause: 5s}]
x-race:   # the consumer finds the master before the slave does, whose slow pulls would be real lag
  - {side: read, client: consumer-0, setting: consumer.pollNameServerInterval}
x-must:
  - {side: read, rule: rocketmq.route-to-former-master, host: [consumer-0, broker-a-1, broker-a-0], setting: consumer.pollNameServerInterval}
  - {side: read, kind: down, entry: resumed, client: consumer-0, from: 32..}
x-must-not:
  - {side: read, kind: lagging, from: ..40}   # the second stall begins at 32 s; later pulls from the slave do lag
