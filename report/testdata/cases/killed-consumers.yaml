# To a consumer, kill is the same as client-crash, so it has the same cause.
name: killed-consumers
duration: 120s
streams:
  - name: jobs
    producers: [{rate: 20}]
    consumers: [{count: 6, prefetch: 1, process: 200ms}]
systems:
  rabbitmq: {version: "3.8"}
faults:
  - {at: 20s, action: kill, selector: consumers, mode: fixed, value: 4, stagger: 5s}
x-fix: true
x-view: report
x-must:
  - {side: read, kind: lagging, rule: backlog.group-capacity, names: [2, 10], fault: fault-1}
x-must-not:
  - {fix: peak_lag}
