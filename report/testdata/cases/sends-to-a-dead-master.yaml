# The state of the controllers does not decide whether a dead master responds.
name: sends-to-a-dead-master
duration: 120s
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 2}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 50}], consumers: [{count: 2}]}
faults:
  - {at: 15s, duration: 60s, action: power-loss, selector: "primary"}
  - {at: 16s, duration: 60s, action: power-loss, selector: "controller", mode: one}
x-must:
  - {harm: unknown, rule: [rocketmq.silent-master, harm.was-down], host: broker-a-0}
