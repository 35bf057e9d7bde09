# A member that has crashed becomes master, and its recovery has cut a consumed message off the end of a ConsumeQueue.
name: rocketmq-dledger-truncates-what-was-read
seed: 5153
duration: 18s
zones: [a, b, c]
systems:
  rocketmq: {version: "5.3", mode: dledger, nameservers: 1}
streams:
  - {name: t0, backlog: {messages: 50}, producers: [{rate: 9}]}
  - {name: t1, producers: [{rate: 3}], consumers: [{}]}
faults:
  - {name: f1, at: 3s, duration: 15s, action: kill, selector: broker-a-2}
  - {name: f2, at: 11s, duration: 1s, action: kill, selector: zone(a)}
expect:
  all: [violations == 0, lost >= 1]
