name: set-config
title: An operator changes settings while the cluster runs
lesson: >-
  With one replica left, min.insync.replicas=2 refuses every write until somebody lowers it; and a partition that waits for its last
  in-sync replica comes back with another one when unclean elections are allowed, without what only the lost one had.
duration: 70s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  min-isr:
    model: kafka
    version: "3.9"
    coordination: zookeeper
    brokers: 4
    controller: broker-4
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  unclean: {like: min-isr}
  stays: {like: min-isr}
faults:
  - {name: two, at: 5s, systems: [min-isr, stays], action: kill, selector: broker-2+broker-3, duration: 65s}
  - {name: followers, at: 5s, systems: [unclean], action: kill, selector: broker-2+broker-3, duration: 30s}
  - {name: leader, at: 30s, systems: [unclean], action: kill, selector: broker-1, permanent: true}
operations:
  - {at: 40s, systems: [min-isr], do: set-config, name: t0, definition: {min.insync.replicas: 1}}
  - {at: 60s, systems: [unclean], do: set-config, definition: {unclean.leader.election.enable: true}}
  - {at: 10s, do: set-config, definition: {num.replica.fetchers: 2}, must: fail}
  - {at: 11s, do: set-config, definition: {log.cleaner.min.cleanable.ratio: 0.1, producer.id.expiration.ms: 3600000, num.io.threads: 16}}
expect:
  min-isr:
    - {check: writes_stopped in 34s..37s, because: "from 5 s to 40 s + a retry: the ISR shrinks to one by D, and one is not enough until the setting changes"}
    - {check: lost == 0, because: the one replica lives}
  unclean:
    - {check: elections == 1, because: "broker-2 is elected when the setting allows it"}
    - {check: writes_stopped in 54s..58s, because: "from 5 s to 60 s + E + C"}
    - {check: lost == 0, because: "nothing was acknowledged by the last one alone"}
  stays:
    - {check: writes_stopped >= 60s, because: "one replica in sync is not enough"}
