name: offsets-die-with-the-master
duration: 60s
systems:
  rocketmq: {version: "4.9", slaves: 0, nameservers: 1}
streams: [{name: t, partitions: 2, producers: [{rate: 10, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 13s, duration: 10s, action: kill, selector: primary}]
operations: [{at: 16s, do: restart-client, selector: consumers, took: 2s}]
x-view: result
x-must:
  - {harm: duplicate, rule: rocketmq.offsets-not-saved, host: broker-a-0, setting: broker.flushConsumerOffsetInterval}
