# n1 waits for the tables of n2, and gives up long after the clients have.
name: exit-while-settling
duration: 10s
drain: {limit: 30s}
workload: {producerRate: 5}
systems:
  rabbitmq: {version: "3.13", nodes: 2}
faults:
  - {at: 2s, duration: 6s, action: stop, selector: n1}
  - {at: 6s, permanent: true, action: stop, selector: n2}
