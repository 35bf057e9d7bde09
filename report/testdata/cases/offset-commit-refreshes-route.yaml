# A commit asks for the route if that has no master.
name: offset-commit-refreshes-route
duration: 90s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{orderly: true}]}]
faults: [{at: 10s, duration: 45s, action: kill, selector: broker-a-0}]
x-says:
  - "until an offset commit or a poll refreshes its route"
x-never:
  - "has not renewed its lock"
