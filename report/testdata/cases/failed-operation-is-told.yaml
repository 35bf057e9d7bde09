# The reset stops n1, and then finds no node that could forget it.
name: failed-operation-is-told
duration: 60s
workload: {producerRate: 10}
systems:
  rabbitmq: {version: "3.13", nodes: 2}
faults:
  - {at: 5s, duration: 15s, action: kill, selector: n2}
operations:
  - {at: 10s, do: reset-node, node: n1, must: fail}
x-view: report
x-must:
  - {text: "An operator resets n1, but the command fails"}
  - {text: "it failed halfway"}
