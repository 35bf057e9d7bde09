# Each crash counts as a delivery of all prefetched messages. Further consumers would crash too.
name: crash-loop-needs-dead-letters
duration: 100s
systems:
  rabbitmq: {version: "4.0", nodes: 3}
streams:
  - name: tasks
    queue: {x-queue-type: quorum}
    producers: [{rate: [{from: 0s, rate: 2}, {from: 20s, rate: 0}], confirms: true}]
    consumers: [{count: 1, prefetch: 20, process: 2s}]
faults:
  - {at: 10s, duration: 1s, every: 2500ms, times: 25, action: client-crash, selector: consumer-0}
x-fix: true
x-view: report
x-must:
  - {fix: lost, setting: "streams[0].queue.x-dead-letter-routing-key", after: 0}
