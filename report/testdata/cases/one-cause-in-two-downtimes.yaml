# Failed sends are counted by cause or by incident, not by both.
name: one-cause-in-two-downtimes
duration: 120s
systems:
  rocketmq: {version: "4.8.0", mode: dledger}
streams: [{name: q, partitions: 4, producers: [{rate: 80}], consumers: [{count: 2, process: 300ms}]}]
faults: [{at: 15s, duration: 15s, every: 50s, times: 2, action: stop, selector: primary}]
x-view: result
x-must:
  - {harm: failed, rule: rocketmq.route-to-former-master}
  - {harm: failed, rule: rocketmq.dledger-electing}
