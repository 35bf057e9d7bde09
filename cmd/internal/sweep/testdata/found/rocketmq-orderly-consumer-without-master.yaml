# An orderly consumer cannot lock the queues of a broker group that has only slaves.
name: rocketmq-orderly-consumer-without-master
seed: 137
duration: 20s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
streams:
  - name: t0
    producers:
      - {rate: 10}
    consumers:
      - {start: drain, orderly: true}
faults:
  - {name: f1, at: 18s, action: wipe, selector: primary, permanent: true, optional: true}
expect: {all: [skipped > 0]}
