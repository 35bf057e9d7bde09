# Before 4.9.5, an orderly consumer does not note the lock that it has got.
name: new-queue-waits-for-lock-renewal
duration: 70s
systems:
  rocketmq: {version: "4.9.4"}
streams: [{name: t, partitions: 4, producers: [{rate: 20, keys: 16, send: sync}], consumers: [{count: 2, orderly: true}]}]
operations: [{at: 15s, do: restart-client, selector: consumer-1, took: 40s}]
x-must:
  - {side: read, kind: down, rule: rocketmq.new-queue-not-locked, names: 4.9.5}
