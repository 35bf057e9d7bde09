# Of two faults, a rerun shows which one the lag needs.
name: crashed-consumers-and-a-delay
duration: 120s
streams:
  - name: jobs
    producers: [{rate: 20}]
    consumers: [{count: 6, prefetch: 1, process: 200ms}]
systems:
  rabbitmq: {version: "3.8"}
faults:
  - {at: 20s, action: client-crash, selector: consumers, mode: fixed, value: 4, stagger: 5s}
  - {at: 10s, duration: 100s, action: delay, selector: brokers, latency: 1ms}
x-view: report
x-golden: true
x-must:
  - {side: read, kind: lagging, rule: backlog.group-capacity, names: 2, fault: fault-1}
x-must-not:
  - {fault: fault-2}
