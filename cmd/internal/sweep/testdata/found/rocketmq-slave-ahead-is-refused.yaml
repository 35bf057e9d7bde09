# The wiped master refuses its slave, whose log is longer, so the slave never catches up.
name: rocketmq-slave-ahead-is-refused
seed: 900160
duration: 20s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    quirks: [-inflated-slave-offset]
streams:
  - name: t0
    producers:
      - {rate: 4}
faults:
  - {name: f1, at: 18s, duration: 1s, action: wipe, selector: primary, optional: true}
