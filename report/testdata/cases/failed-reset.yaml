# The reset stops n1, and then finds no node that could forget it.
name: failed-reset
duration: 60s
workload: {producerRate: 10}
systems:
  rabbitmq: {version: "3.13", nodes: 2}
faults:
  - {at: 5s, duration: 15s, action: kill, selector: n2}
operations:
  - {at: 10s, do: reset-node, node: n1, must: fail}
x-must:
  - {verdict: pass, text: "resets n1, but the command fails: no node is available; it failed halfway, after shutting down n1"}
