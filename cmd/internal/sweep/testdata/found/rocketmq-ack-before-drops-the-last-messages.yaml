# No later delivery shows that the group has moved past these messages.
name: rocketmq-ack-before-drops-the-last-messages
seed: 2991
duration: 39s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    zones: [a, b]
streams:
  - name: t0
    producers:
      - {rate: 16}
      - {rate: 16}
    consumers:
      - {count: 3, process: 100ms, ack: before}
operations:
  - {at: 37100ms, do: restart-client, selector: consumers, took: 2s, pause: 3s}
expect: {all: [skipped > 0]}
