# logs-0 and logs-2 stall together for less than two seconds, behind different links.
name: brief-stalls-keep-their-own-causes
duration: 90s
systems:
  kafka: {version: "2.4", producer: {acks: 1, retries: 0, request.timeout.ms: 2000}}
streams:
  - {name: logs, partitions: 3, producers: [{count: 2, rate: 100}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 45s, action: loss, selector: broker-1, percent: 30%}
x-race:
  - {side: read, kind: down, partitions: 2, length: ..3}
x-must:
  - {side: read, kind: down, rule: wait.lossy-host, host: broker-1, partitions: 2, length: ..3}
