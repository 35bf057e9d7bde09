# The last member of the SyncStateSet cannot load its truncated file (MappedFileQueue.load).
name: rocketmq-last-in-sync-file-is-cut
seed: 4810
duration: 23s
systems:
  rocketmq:
    version: "5.3"
    mode: controller
    brokerGroups: 1
    nameservers: 1
    controllers: 1
    slaves: 2
    zones: [a, b]
streams:
  - name: t0
    producers:
      - {rate: 7}
      - {rate: 5}
faults:
  - {name: f1, at: 9s, action: disk-corrupt, selector: primary, what: truncate, offset: 300, optional: true}
  - {name: f2, at: 15s, action: disk-corrupt, selector: broker-a-2, what: truncate, offset: 300, optional: true}
expect: {all: [failed_sends > 0]}
