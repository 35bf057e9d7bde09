# Sends that fail before and after an election are not all blamed on the new master.
name: sends-fail-before-the-election
duration: 70s
systems:
  rocketmq: {version: "5.3", mode: controller}
streams:
  - {name: t0, producers: [{rate: 10, send: sync}], consumers: [{count: 1}]}
faults: [{at: 10s, action: power-loss, selector: "primary", duration: 30s}]
x-says:
  - "10 sends fail from 16.0 s to 43.0 s (RemotingTooMuchRequestException; sendMsgTimeout=3000)"
x-never: [cannot tell]
