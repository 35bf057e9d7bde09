# A poll before the election could not have found the new master.
name: unanswered-poll-before-election
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams: [{name: q, partitions: 4, producers: [{rate: 50, send: sync, maxInFlight: 4}], consumers: [{count: 2}]}]
faults: [{at: 15s, duration: 40s, action: partition, selector: primary, clients: majority}, {at: 10s, duration: 60s, action: power-loss, selector: namesrv-1}, ]
x-must:
  - {side: write, rule: rocketmq.route-to-former-master, setting: producer.pollNameServerInterval}
x-must-not:
  - {rule: rocketmq.lost-poll}
