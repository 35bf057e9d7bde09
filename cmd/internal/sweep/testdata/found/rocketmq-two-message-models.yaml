# One group has a broadcasting and a clustering consumer.
name: rocketmq-two-message-models
seed: 1420
duration: 5s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 0
streams:
  - name: t0
    producers:
      - {rate: 0.5}
    consumers:
      - {group: t0-b, messageModel: BROADCASTING}
      - {group: t0-b}
expect: {all: [skipped > 0]}
