# The consumer still reaches the former leader, which stays cut off from the other servers.
name: kafka-consumer-stays-with-isolated-leader
seed: 880145
duration: 26s
drain: {quiet: 320s}
systems:
  kafka:
    version: "4.3"
    brokers: 2
    coordination: kraft
    controllers: 1
    boot: 1s
    topic: {replication.factor: 2}
streams:
  - name: t0
    producers:
      - {rate: 5}
    consumers:
      - {}
faults:
  - {name: f1, at: 10s, action: partition, selector: broker-1, permanent: true, optional: true}
  - {name: f2, at: 23s, duration: 1s, action: kill, selector: primary, optional: true}
expect: {all: [waiting > 0, lost == 0]}
