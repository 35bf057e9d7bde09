# The master that lost the first split brain is a mirror again.
name: second-split-brain
duration: 300s
systems: {rabbitmq: {version: "3.6.6", nodes: 2, broker: {cluster_partition_handling: autoheal}, policy: {ha-mode: all}}}
streams: [{name: q, producers: [{rate: 10, at: n1},{rate: 10, at: n2}], consumers: [{at: n1, prefetch: 20}]}]
faults: [{at: 20s, action: partition, between: [n1,n2], duration: 90s, every: 130s, times: 2}]
x-must:
  - {event: fault, at: 150, text: "n1 (master of q-0) is cut off from n2 (a mirror)"}
