# The report prints the value that held: since 4.1 that of the controllers.
name: min-isr-that-held
duration: 5s
workload: {producerRate: 10}
systems:
  kafka: {version: "4.4", broker: {min.insync.replicas: 2}, hosts: {controller-1: {min.insync.replicas: 1}}}
x-must:
  - {event: scene, names: min.insync.replicas=1}
x-must-not:
  - {names: min.insync.replicas=2}
