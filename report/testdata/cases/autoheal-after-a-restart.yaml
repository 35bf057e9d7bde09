# A node boots as the partition heals, but it is autoheal that then discards the side of n1.
name: autoheal-after-a-restart
duration: 100s
network: {latency: 50ms, jitter: 0ms}
streams:
  - name: orders
    home: n1
    producers:
      - {at: n1, rate: [{from: 0s, rate: 0}, {from: 69281ms, rate: 50}, {from: 69301ms, rate: 0}]}
      - {at: n2, rate: [{from: 0s, rate: 0}, {from: 69901ms, rate: 50}, {from: 69921ms, rate: 0}]}
    consumers: [{at: n2}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, broker: {cluster_partition_handling: autoheal}, policy: {ha-mode: all}}
faults:
  - {at: 1.856s, duration: 71.23s, action: partition, between: [n1, n2+n3]}
  - {at: 71.733s, duration: 2.744s, action: kill, selector: n2}
x-race:
  - {harm: lost}
  - {verdict: pass, text: "autoheal picks"}
x-must:
  - {harm: lost, text: "restarts and discards"}
x-must-not:
  - {harm: lost, text: "started while the cluster was split"}
