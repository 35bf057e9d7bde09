# n1 serves until n3 resumes at 23 s, although it marks n3 as down before that. So did a real node.
name: stop-waits-for-a-frozen-peer
duration: 45s
drain: {quiet: 20s}
streams:
  - {name: t, home: n1, messageSize: 200B, producers: [{count: 1, rate: 20, at: n1}], consumers: [{count: 1, at: n1}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
faults:
  - {at: 3s, duration: 20s, action: pause, selector: n3}
  - {at: 5s, duration: 22s, action: stop, selector: n1}
x-must:
  - {side: write, kind: down, from: 23..23.5}
