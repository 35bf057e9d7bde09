# A round trip of 30 ms explains no second of downtime.
name: rebalance-beside-latency
duration: 100s
systems: {kafka: {version: "3.9", coordination: kraft, brokers: 6, zones: {old: [broker-1, broker-2, broker-3, controller-1, controller-2], new: [broker-4, broker-5, broker-6, controller-3]}}}
streams: [{name: t, partitions: 1, producers: [{rate: 50, send: sync, zone: old}], consumers: [{count: 2, zone: old}]}]
operations: [{at: 20s, do: reassign, partition: t-0, to: [4,5,6]}, {at: 50s, do: restart-client, selector: consumers, took: 5s, pause: 5s}]
network: {betweenZones: {latency: 15ms}}
x-view: result
x-race:
  - {side: read}
x-must:
  - {side: read, rule: kafka.rebalance-heartbeat, setting: consumer.heartbeat.interval.ms}
