# Only one queue has a message waiting while the master is down.
name: drained-queues-go-down-later
seed: 3
duration: 140s
systems: {rocketmq: {version: '4.8'}}
streams: [{name: t, partitions: 4, backlog: {messages: 6000}, producers: [{rate: 20, send: sync}], consumers: [{process: 10ms}]}]
faults: [{at: 10s, action: kill, selector: primary, duration: 80s}]
x-says:
  - "(3 of 4 queues) resume after 20.3 s"
x-never:
  - "no message is waiting"
