# NameServers that have restarted learn no topics from a slave.
name: rocketmq-slave-without-route
seed: 1158
duration: 17s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 2
    slaves: 1
    home: broker-a-0
    quirks: [-inflated-slave-offset]
    broker: {brokerRole: SYNC_MASTER}
streams:
  - name: t1
    producers:
      - {rate: 5}
faults:
  - {name: f1, at: 15s, action: stop, selector: broker-a-0, permanent: true, optional: true}
  - {name: f2, at: 5s, duration: 1s, action: kill, selector: namesrv-1+namesrv-2, optional: true}
expect: {all: [lost > 0]}
