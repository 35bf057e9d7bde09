name: dledger-skips-before-5-2
seed: 9
duration: 170s
systems:
  rocketmq: {version: "4.9", mode: dledger, slaves: 2}
streams:
  - name: stock
    partitions: 2
    producers: [{rate: 20, send: sync, keys: 20}]
    consumers: [{group: wh, orderly: true}]
faults:
  - {at: 20s, duration: 20s, action: power-loss, selector: primary}
  - {at: 100s, duration: 20s, action: kill, selector: primary}
