# Recovery keeps the empty first entry of a ConsumeQueue, which costs the queue its second message.
name: rocketmq-empty-first-queue-entry
seed: 100062
duration: 24s
systems:
  rocketmq:
    version: "5.2.0"
    mode: controller
    brokerGroups: 1
    nameservers: 1
    controllers: 3
    slaves: 1
    zones: [a, b]
streams:
  - name: t0
    producers:
      - {rate: 4, sendMessageInTransaction: true}
faults:
  - {name: f1, at: 22s, duration: 1s, action: power-loss, selector: zone(a), optional: true}
expect: {all: [lost > 0]}
