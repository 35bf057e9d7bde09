# A wiped broker creates the topic with more queues, in which consumers begin at the end.
name: rocketmq-skipped-in-undeclared-queues
seed: 1685
duration: 136s
systems:
  rocketmq:
    version: "4.5.2"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 0
    consumer: {messageModel: BROADCASTING}
streams:
  - name: t0
    producers:
      - {rate: 2}
    consumers:
      - {}
      - {count: 3}
faults:
  - {name: f1, at: 12s, duration: 1s, action: wipe, selector: primary, optional: true}
expect: {all: [skipped > 0]}
