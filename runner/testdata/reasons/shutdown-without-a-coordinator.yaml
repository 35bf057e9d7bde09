name: shutdown-without-a-coordinator
duration: 40s
systems:
  kafka: {version: "3.9", coordination: kraft, broker: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1}}
streams: [{name: t, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 8s, duration: 10s, action: kill, selector: broker-1}]
operations: [{at: 12s, do: restart-client, selector: consumers, took: 2s}]
x-reasons:
  - "duplicate: server-down: consumer-0 could not commit its offsets because broker-1 was down; then consumer-0 was shut down"
