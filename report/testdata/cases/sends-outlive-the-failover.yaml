# All threads of the producer still wait for the former master.
name: sends-outlive-the-failover
duration: 100s
systems:
  rocketmq: {version: "5.3", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true}}
streams:
  - name: coupons
    partitions: 4
    producers: [{rate: 60, send: sync, maxInFlight: 4, resend: unknown}]
    consumers: [{count: 2, fail: 5%, maxReconsumeTimes: 2, process: 3ms}]
faults:
  - {at: 25s, duration: 30s, action: power-loss, selector: primary}
x-race:
  - {side: write, rule: rocketmq.earlier-sends}
x-must:
  - {side: write, kind: down, entry: resumed, rule: rocketmq.earlier-sends}
x-must-not:
  - {blocker: unknown}
