# A queue that has waited for another one's election is about to expire when its consumer subscribes.
name: rabbitmq-queue-expires-while-clients-connect
seed: 8420604
duration: 1s
network: {latency: 30ms}
systems:
  rabbitmq:
    version: "4.2"
    nodes: 3
    queue: {x-queue-type: quorum, x-expires: 5000}
streams:
  - name: t0
    partitions: 2
    producers:
      - {rate: 10}
    consumers:
      - {}
