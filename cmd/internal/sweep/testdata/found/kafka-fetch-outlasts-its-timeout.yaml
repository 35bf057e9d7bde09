# The link needs more than replica.socket.timeout.ms for one fetch response, so the wiped broker never catches up.
name: kafka-fetch-outlasts-its-timeout
seed: 8100034
duration: 28s
drain: {quiet: 120s}
zones: [a, b, c]
network: {betweenZones: {latency: 75ms, bandwidth: 100KB}}
systems:
  kafka:
    version: "3.9"
    brokers: 2
    coordination: kraft
    controllers: combined
    topic: {replication.factor: 2}
streams:
  - name: t0
    producers:
      - {rate: 5}
      - {rate: [{from: 0s, rate: 8}, {from: 7700ms, rate: 5000}, {from: 7800ms, rate: 8}]}
  - name: t1
    partitions: 2
    messageSize: 5KiB
    producers:
      - {rate: [{from: 0s, rate: 4}, {from: 25s, rate: 5000}, {from: 25100ms, rate: 4}]}
faults:
  - {name: f1, at: 14s, duration: 13s, action: pause, selector: controller, optional: true}
operations:
  - {at: 4700ms, do: wipe-and-rejoin, selector: broker-1}
