name: set-config-kraft
title: An operator changes settings while the cluster runs, KRaft
lesson: >-
  What changes is a record of the metadata: leaders take it over when they replay it, the controller at once. A partition without leader
  waits for the next look at such partitions, every five minutes, or for a broker that comes back.
duration: 80s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  default-of-all:
    model: kafka
    version: "3.9"
    coordination: kraft
    controllers: 1
    topic: {replication.factor: 3}
    broker: {min.insync.replicas: 2}
    producer: {acks: all}
  min-isr: {like: default-of-all, topic: {min.insync.replicas: 2}}
  unclean: {like: min-isr, broker: {unclean.leader.election.interval.ms: 5000}}
  stays: {like: min-isr}
faults:
  - {name: two, at: 5s, systems: [min-isr, default-of-all, stays], action: kill, selector: broker-2+broker-3, duration: 75s}
  - {name: followers, at: 5s, systems: [unclean], action: kill, selector: broker-2+broker-3, duration: 30s}
  - {name: leader, at: 30s, systems: [unclean], action: kill, selector: broker-1, permanent: true}
operations:
  - {at: 40s, systems: [min-isr], do: set-config, name: t0, definition: {min.insync.replicas: 1}}
  - {at: 40s, systems: [default-of-all], do: set-config, definition: {min.insync.replicas: 1}}
  - {at: 60s, systems: [unclean], do: set-config, name: t0, definition: {unclean.leader.election.enable: true}}
  - {at: 10s, do: set-config, definition: {num.replica.fetchers: 2}, must: fail}
  - {at: 11s, do: set-config, definition: {log.cleaner.min.cleanable.ratio: 0.1, producer.id.expiration.ms: 3600000, num.io.threads: 16}}
expect:
  min-isr:
    - {check: writes_stopped in 34s..37s, because: "from 5 s to 40 s + a retry: the ISR shrinks to one by D, and one is not enough until the setting changes"}
    - {check: lost == 0, because: the one replica lives}
  default-of-all:
    - {check: writes_stopped in 34s..37s, because: "the same through the default of all brokers, which the topic does not override"}
  unclean:
    - {check: elections == 1, because: "broker-2 is elected when the setting allows it"}
    - {check: writes_stopped in 54s..64s, because: "from 5 s to 60 s + up to 5 s until partitions without leader are looked at + E + C"}
    - {check: lost == 0, because: "nothing was acknowledged by the last one alone"}
  stays:
    - {check: writes_stopped >= 70s, because: "one replica in sync is not enough"}
