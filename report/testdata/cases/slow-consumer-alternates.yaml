# A slow consumer that alternates between two queues makes both lag.
name: slow-consumer-alternates
duration: 120s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync, maxInFlight: 4}], consumers: [{count: 1}, {count: 1, start: 20s, process: 5s}]}
faults:
  - {at: 80s, permanent: true, action: client-crash, selector: consumer-1}
x-must:
  - {side: read, kind: lagging, partitions: 2, length: 59..61}
x-must-not:
  - {kind: down}
