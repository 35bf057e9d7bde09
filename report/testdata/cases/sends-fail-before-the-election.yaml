# Sends that fail before and after an election are not all blamed on the new master.
name: sends-fail-before-the-election
duration: 70s
systems:
  rocketmq: {version: "5.3", mode: controller}
streams:
  - {name: t0, producers: [{rate: 10, send: sync}], consumers: [{count: 1}]}
faults: [{at: 10s, action: power-loss, selector: "primary", duration: 30s}]
x-must:
  - {harm: failed, status: RemotingTooMuchRequestException, rule: rocketmq.master-heartbeat}
  - {harm: failed, rule: rocketmq.route-to-former-master}
x-must-not:
  - {blocker: unknown}
