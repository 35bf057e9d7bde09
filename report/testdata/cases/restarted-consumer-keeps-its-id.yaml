# The quick recovery rests on an assumption.
name: restarted-consumer-keeps-its-id
duration: 120s
systems:
  rocketmq: {version: "4.4.0", mode: classic, slaves: 0}
streams:
  - {name: t, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{count: 1, orderly: true}]}
faults: [{at: 20s, action: client-crash, selector: consumer-0, duration: 3s}]
x-must:
  - {side: read, kind: down, length: ..4}
  - {text: "is assumed to keep its process ID"}
