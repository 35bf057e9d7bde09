# An old client never turns to the healthy NameServer.
name: client-sticks-to-paused-nameserver
duration: 100s
systems:
  rocketmq: {version: "4.7", mode: dledger}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 5s, duration: 90s, action: pause, selector: namesrv-1},{at: 10s, duration: 80s, action: kill, selector: primary}]
x-must:
  - {side: write, rule: rocketmq.stuck-on-nameserver, host: namesrv-1}
x-must-not:
  - {setting: producer.pollNameServerInterval}
