# The mirrors run, but the policy does not let them take over.
name: no-mirror-may-be-promoted
duration: 30s
systems:
  rabbitmq: {version: "3.12"}
streams: [{name: q, backlog: {messages: 50}, producers: [{rate: 10, at: n2}], consumers: []}]
setup:
  - {do: set-policy, name: ha, pattern: ".*", definition: {ha-mode: all, ha-promote-on-failure: when-synced}}
  - {do: wait, for: 5s}
faults: [{at: 5s, duration: 10s, action: kill, selector: home(q)}]
x-must:
  - {side: write, rule: rabbitmq.no-synchronised-mirror, setting: policy.ha-promote-on-failure}
x-must-not:
  - {rule: rabbitmq.promoting}
