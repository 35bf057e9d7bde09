# The operator acts 4 s after the crash, the shutdown takes at least 1 s, and the boot at least 2 s.
name: slave-started-as-master
title: A slave that is started with brokerRole=ASYNC_MASTER is the master of its group
seed: 1
duration: 40s
streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{rate: 20}], consumers: [{}]}]
systems:
  restarted: {model: rocketmq, version: "4.9", producer: {pollNameServerInterval: 1000}}
  promoted: {like: restarted}
faults:
  - {name: crash, at: 8s, duration: 32s, action: kill, selector: master(a)}
operations:
  - {do: restart, at: 12s, selector: broker-a-1, settings: {brokerRole: ASYNC_MASTER}, systems: [restarted]}
  - {do: promote-slave, at: 12s, selector: broker-a-1, role: ASYNC_MASTER, took: 1s, systems: [promoted]}
expect:
  restarted:
    - {check: writes_stopped in 7s..15s, because: "a master role forces brokerId 0 (BrokerStartup): the next send finds it in the route"}
  promoted:
    - {check: writes_stopped in 7s..15s, because: "that is what the operation does"}
