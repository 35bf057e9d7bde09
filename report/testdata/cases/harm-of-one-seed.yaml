# A second seed that has no such harm confirms nothing.
name: harm-of-one-seed
duration: 120s
systems:
  kafka: {version: "2.7", brokers: 1, zookeepers: 1, topic: {replication.factor: 1}, broker: {offsets.topic.replication.factor: 1}}
streams:
  - {name: ev, partitions: 1, producers: [{rate: 30}], consumers: [{count: 1}]}
faults: [{at: 20s, duration: 3s, action: kill, selector: broker-1+zk-1, mode: all}, ]
x-reruns: true
x-race:
  - {harm: reordered}
x-must:
  - {harm: reordered}
x-must-not:
  - {needs: no-dir-fsync}
