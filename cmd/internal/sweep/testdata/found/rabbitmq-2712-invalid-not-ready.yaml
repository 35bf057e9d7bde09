# Found by: mqsim sweep --random --model rabbitmq --seed 2712
# class: invalid not ready
# story: invalid not ready (not ready: after 5m0s of setup: producer-0 is not connected) without any fault.
name: random-rabbitmq-2712
seed: 2712
duration: 1s
hardware: cross-zone
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.13"
    nodes: 5
    policy: {ha-mode: all, ha-sync-mode: automatic}
