# Consumers that are busy all the time are the bottleneck, although the disks are slow too.
name: overloaded-consumers-and-slow-disks
duration: 70s
systems:
  rabbitmq: {version: "4.1"}
streams: [{name: q, queue: {x-queue-type: quorum}, producers: [{rate: 30}], consumers: [{count: 2, prefetch: 10, process: 90ms}]}]
faults: [{at: 15s, duration: 20s, action: kill, selector: primary}, {at: 40s, duration: 15s, action: disk-slow, selector: brokers, mode: all, latency: 30ms}]
x-must:
  - {side: read, rule: [backlog.overload, backlog.group-capacity], names: [30, 2, 22]}
x-must-not:
  - {side: read, rule: common.disk-slow}
