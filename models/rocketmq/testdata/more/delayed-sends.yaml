# A delayed message waits in SCHEDULE_TOPIC_XXXX until a master moves it to its queue (ScheduleMessageService).
name: delayed-sends
duration: 60s
slo: 200ms # so that short interruptions count
systems:
  ten-seconds: {model: rocketmq, version: "5.3", producer: {delayTimeLevel: 3}}
  auto-batch: {like: ten-seconds, producer: {autoBatch: true}}
  five-minutes: {like: ten-seconds, producer: {delayTimeLevel: 9}}
  beyond-the-last: {like: ten-seconds, producer: {delayTimeLevel: 99}}
  restarted: {like: ten-seconds, version: "4.9"}
  gone: {like: restarted}
  failover: {like: ten-seconds, mode: controller}
  frozen: {like: ten-seconds, mode: acting-master}
streams: [{name: t, partitions: 2, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults:
  - {at: 25s, duration: 15s, action: kill, selector: primary, systems: [restarted, failover]}
  - {at: 25s, permanent: true, action: kill, selector: primary, systems: [gone]}
  - {at: 25s, permanent: true, action: pause, selector: primary, systems: [frozen]}
expect:
  ten-seconds: [e2e_p50 in 10s..10.2s, late_deliveries == 0, read_outage == 0s, reads_stopped == 0s]
  auto-batch: [e2e_p50 in 10s..10.2s]
  five-minutes: [{check: delivered == 1200, because: the drain waits until they are due}, late_deliveries == 0]
  beyond-the-last: [{check: waiting == 1200, because: the last level is two hours}, lost == 0, read_outage == 0s]
  restarted: [lost == 0, {check: duplicates in 1..200, because: delayOffset.json is written every 10 s}]
  gone: [{check: stranded in 195..205, because: a slave does not deliver the messages of the last 10 s}]
  failover: [duplicates > 0]
  frozen: [stranded in 195..205]
