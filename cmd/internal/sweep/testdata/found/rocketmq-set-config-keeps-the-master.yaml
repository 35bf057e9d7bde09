# Changing a setting of an elected master leaves it the master.
name: rocketmq-set-config-keeps-the-master
seed: 710
duration: 9s
systems:
  rocketmq:
    version: "5.5"
    mode: controller
    brokerGroups: 2
    nameservers: 1
    controllers: 1
    slaves: 1
    consumer: {pullInterval: 2000}
streams:
  - name: t0
    producers:
      - {rate: 2}
    consumers:
      - {}
operations:
  - {at: 7900ms, do: set-config, selector: broker-b-0, definition: {flushDiskType: SYNC_FLUSH}}
expect: {all: [skipped == 0]}
