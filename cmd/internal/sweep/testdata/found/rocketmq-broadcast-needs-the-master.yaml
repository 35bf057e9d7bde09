# A broadcasting consumer without a saved offset asks only the master where to start (MQAdminImpl.maxOffset).
name: rocketmq-broadcast-needs-the-master
seed: 5228
duration: 13s
systems:
  rocketmq:
    version: "4.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    zones: [a, b, c]
    consumer: {messageModel: BROADCASTING}
streams:
  - name: t0
    producers:
      - {rate: 10}
    consumers:
      - {count: 2}
faults:
  - {name: f1, at: 4s, duration: 7s, action: client-crash, selector: consumers, optional: true}
  - {name: f2, at: 10s, action: power-loss, selector: primary, permanent: true, optional: true}
expect: {all: [waiting > 0]}
