# The master gives up on its slave, and the sends of one harm have two causes.
name: writes-resume-weakly
duration: 60s
seed: 2
workload: {producerRate: 20}
systems: {rocketmq: {version: "4.7", broker: {brokerRole: SYNC_MASTER}}}
faults: [{at: 15s, duration: 25s, action: partition, between: [broker-a-0, broker-a-1]}]
x-says:
  - "haHousekeepingInterval=20000"
  - "writes are down for 20.5 s"
  - "for 410 of them, a network partition"
  - "29 more have other causes"
