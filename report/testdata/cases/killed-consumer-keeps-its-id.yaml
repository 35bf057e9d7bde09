# The quick recovery rests on the same assumption as after client-crash.
name: killed-consumer-keeps-its-id
duration: 120s
systems:
  rocketmq: {version: "4.4.0", mode: classic, slaves: 0}
streams:
  - {name: t, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{count: 1, orderly: true}]}
faults: [{at: 20s, action: kill, selector: consumer-0, duration: 3s}]
x-must:
  - {side: read, kind: down, length: ..4}
  - {text: "is assumed to keep its process ID"}
