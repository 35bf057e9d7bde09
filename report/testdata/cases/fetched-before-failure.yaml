# A consumer that is busy with fetched records lags. Its partitions are down only once their broker has failed.
name: fetched-before-failure
duration: 90s
systems:
  kafka: {version: "2.8", coordination: zookeeper, brokers: 1, broker: {offsets.topic.replication.factor: 1}, topic: {replication.factor: 1}}
streams: [{name: q, partitions: 2, producers: [{rate: 80}], consumers: [{process: 15ms, auto.offset.reset: earliest}]}]
faults: [{at: 30s, duration: 10s, action: wipe, selector: broker-1}, ]
x-must:
  - {side: read, kind: lagging, from: ..10, to: 30..}
x-must-not:
  - {side: read, kind: down, from: ..29.9}
