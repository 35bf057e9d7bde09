# A former master dispatches its unconfirmed messages when it restarts after a graceful shutdown, and serves them as a slave.
name: rocketmq-restart-serves-unconfirmed
seed: 8103018
duration: 5s
systems:
  rocketmq:
    version: "5.5"
    mode: controller
    brokerGroups: 1
    nameservers: 1
    controllers: 1
    slaves: 1
    boot: 1s
    hosts: {broker-a-0: {slaveReadEnable: true}}
    broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}
streams:
  - name: t2
    producers:
      - {rate: 26}
    consumers:
      - {}
faults:
  - {name: f1, at: 3s, duration: 1s, action: partition, selector: primary, optional: true}
operations:
  - {at: 4s, do: stop, selector: broker-a-0}
