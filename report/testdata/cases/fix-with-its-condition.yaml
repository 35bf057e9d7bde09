# A master that waits for its slaves still returns FLUSH_SLAVE_TIMEOUT for messages that it then loses, though only on some seeds.
name: fix-with-its-condition
duration: 170s
systems:
  rc: {model: rocketmq, version: "5.3", mode: controller, slaves: 2}
streams:
  - name: orders
    partitions: 2
    producers: [{rate: 15}]
    consumers: [{count: 1, process: 10ms}]
faults:
  - {at: 10s, duration: 35s, action: pause, selector: primary}
  - {at: 80s, duration: 10s, action: wipe, selector: primary}
x-fix: true
x-other-seeds: 9
x-view: report
x-must:
  - {fix: skipped, setting: [broker.allAckInSyncStateSet=true, producer.requireSendOK=true]}
