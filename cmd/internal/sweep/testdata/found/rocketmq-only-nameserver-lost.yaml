# A NameServer keeps no messages, so none is lost with it.
name: rocketmq-only-nameserver-lost
seed: 700215
duration: 11s
systems:
  rocketmq:
    version: "5.5"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    zones: [a, b, c]
    broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}
streams:
  - name: t0
    producers:
      - {rate: 8}
faults:
  - {name: f1, at: 9s, action: wipe, selector: namesrv-1, permanent: true, optional: true}
expect:
  all: [lost == 0]
