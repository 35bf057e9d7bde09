# A consumer that stays on a lost node leaves messages unread on another one.
name: rabbitmq-consumer-of-lost-node
seed: 700421
duration: 21s
systems:
  rabbitmq:
    version: "3.0.4"
    nodes: 2
    broker: {heartbeat: 5}
streams:
  - name: t1
    partitions: 2
    producers:
      - {rate: 4}
    consumers:
      - {stay: true}
faults:
  - {name: f1, at: 10s, action: wipe, selector: primary, permanent: true, optional: true}
