# A client's timeout expires just as the quorum returns.
name: client-timer-ends-no-quorum-loss
duration: 100s
systems:
  kafka: {version: "4.1", controllers: combined}
streams: [{name: q, partitions: 3, producers: [{rate: 90, keys: 30}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 50s, action: disk-full, fill: 100%, selector: broker-1}, {at: 35s, duration: 40s, action: power-loss, selector: broker-2}]
x-view: result
x-must:
  - {side: write, rule: kafka.kraft-no-majority}
x-must-not:
  - {until: "until a request"}
