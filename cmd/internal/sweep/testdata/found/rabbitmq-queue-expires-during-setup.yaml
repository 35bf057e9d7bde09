# A queue expires while the setup waits for another one's election.
name: rabbitmq-queue-expires-during-setup
seed: 762
duration: 1s
systems:
  rabbitmq:
    version: "4.2"
    nodes: 3
    queue: {x-queue-type: quorum, x-expires: 4000}
streams:
  - name: t0
    partitions: 3
    consumers:
      - {}
  - name: t1
    consumers:
      - {}
