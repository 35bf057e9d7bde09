# Only one queue has a message waiting while the master is down.
name: drained-queues-go-down-later
duration: 140s
systems: {rocketmq: {version: '4.8'}}
streams: [{name: t, partitions: 4, backlog: {messages: 6000}, producers: [{rate: 20, send: sync}], consumers: [{process: 10ms}]}]
faults: [{at: 10s, action: kill, selector: primary, duration: 80s}]
x-race:   # one message is not replicated, and the other queues resume in one step
  - {side: read, kind: down, partitions: 1, from: ..90}
  - {side: read, kind: down, entry: resumed, partitions: 3}
x-must:
  - {side: read, kind: down, entry: resumed, partitions: 3, from: 90..}
x-must-not:
  - {rule: wait.idle}
