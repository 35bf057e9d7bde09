name: start-order
duration: 70s
workload: {producerRate: 5}
systems: {rabbitmq: {version: "3.11", policy: {ha-mode: all, ha-sync-mode: automatic}}}
operations:
  - {at: 4s, do: stop, order: [n1, n2, n3], pause: 1s}
  - {at: 10s, do: start, order: [n1], wait: none}
  - {at: 50s, do: start, order: [n2, n3], wait: none}
