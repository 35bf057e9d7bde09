# The remaining member still leads one queue and holds its messages, but cannot deliver them.
name: rabbitmq-leader-without-majority
seed: 900133
duration: 17s
systems:
  rabbitmq:
    version: "4.0"
    nodes: 2
    queue: {x-queue-type: quorum}
    producer: {confirms: false}
streams:
  - name: t0
    partitions: 3
    producers:
      - {rate: 15}
    consumers:
      - {process: 200s}
faults:
  - {name: f1, at: 11s, action: stop, selector: primary, permanent: true, optional: true}
