# The master gives up on its slave, and the sends of one harm have two causes.
name: writes-resume-weakly
duration: 60s
seed: 2
workload: {producerRate: 20}
systems: {rocketmq: {version: "4.7", broker: {brokerRole: SYNC_MASTER}}}
faults: [{at: 15s, duration: 25s, action: partition, between: [broker-a-0, broker-a-1]}]
x-golden: true
x-must:
  - {event: noticed, host: broker-a-0, names: haHousekeepingInterval=20000}
  - {side: write, kind: down, entry: stands, length: 20..26}
  - {harm: unknown, rule: common.network-partition}
  - {text: "more have other causes"}
