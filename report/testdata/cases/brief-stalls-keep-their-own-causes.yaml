# logs-0 and logs-2 stall together for less than two seconds, behind different links.
name: brief-stalls-keep-their-own-causes
duration: 90s
seed: 7
systems:
  kafka: {version: "2.4", producer: {acks: 1, retries: 0, request.timeout.ms: 2000}}
streams:
  - {name: logs, partitions: 3, producers: [{count: 2, rate: 100}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 45s, action: loss, selector: broker-1, percent: 30%}
x-says:
  - "logs-0 and logs-2 (2 of 3 partitions) resume after up to 1.7 s of downtime Cause: packet loss on the connections of broker-1"
x-never:
  - "apply to logs-2 with"
