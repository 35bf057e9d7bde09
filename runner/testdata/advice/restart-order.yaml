name: restart-order
duration: 70s
systems: {rabbitmq: {version: "3.8", nodes: 2, policy: {ha-mode: all, ha-sync-mode: automatic}}}
workload: {producerRate: 5}
faults:
  - {at: 2s, duration: 6s, action: stop, selector: n1}
  - {at: 5s, duration: 45s, action: stop, selector: n2}
