# The bounds are the figures of a real cluster, widened by a quarter (by more if they are small).
name: measured-consumer-killed
title: "One of two consumers is killed"
duration: 70s
drain: {quiet: 60s, limit: 180s}
hardware: truth-vm
systems:
  kafka: {version: "4.1.0", brokers: 3, controllers: combined, controller: broker-1, broker: {offsets.topic.num.partitions: 1}}
streams:
  - name: modern
    partitions: 2
    assignment: [[1, 2, 3], [2, 3, 1]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producers: [{rate: 20, acks: all, route: each}]
    consumers: [{count: 2, group: g-modern, group.protocol: consumer, ack: auto, auto.offset.reset: earliest}]
  - name: classic
    partitions: 2
    assignment: [[1, 2, 3], [2, 3, 1]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producers: [{rate: 20, acks: all, route: each}]
    consumers: [{count: 2, group: g-classic, group.protocol: classic, ack: auto, auto.offset.reset: earliest}]
faults:
  - {at: 12s, action: client-crash, selector: consumer-0+consumer-2, mode: all, permanent: true}
expect:
  all:
    - write_outage of producer-1 <= 2s   # measured: 0.1, 0.1
    - read_outage of classic in 32s..58s   # measured: 44.2, 45.7
    - lost of classic == 0   # measured: 0, 0
    - duplicates of classic <= 55   # measured: 11, 23; depends on the phase of the 5 s commit timer
    - write_outage of producer-0 <= 2s   # measured: 0.2, 0.1
    - read_outage of modern in 32s..54s   # measured: 43.0, 42.9
    - lost of modern == 0   # measured: 0, 0
    - duplicates of modern <= 55   # measured: 29, 30; depends on the phase of the 5 s commit timer
