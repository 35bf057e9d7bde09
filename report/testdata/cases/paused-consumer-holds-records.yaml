# Records that others have overtaken wait in a frozen consumer, not in a fetch.
name: paused-consumer-holds-records
duration: 120s
systems:
  kafka: {version: "3.4", coordination: zookeeper, broker: {log.retention.check.interval.ms: 5000}, topic: {retention.ms: 20000, segment.ms: 10000}}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 50}], consumers: [{count: 2, fetch.min.bytes: 102400}]}
faults:
  - {at: 15s, duration: 70s, action: pause, selector: "consumer-0"}
x-race:
  - {side: read, rule: wait.paused-holder}
x-must:
  - {side: read, rule: wait.paused-holder, host: consumer-0}
x-must-not:
  - {rule: kafka.fetch-min-bytes, for: 2..}   # after the rebalance, the new owner does wait for two fetches of 500 ms
