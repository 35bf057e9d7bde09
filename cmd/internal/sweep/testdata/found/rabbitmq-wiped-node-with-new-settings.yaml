# A wiped node that restarts with other settings must not reuse the process ids of its former incarnation.
name: rabbitmq-wiped-node-with-new-settings
seed: 1575
duration: 20s
systems:
  rabbitmq:
    version: "3.2.4"
    nodes: 2
    broker: {cluster_partition_handling: pause_minority}
    policy: {ha-mode: all}
streams:
  - name: t0
    consumers:
      - {}
faults:
  - {name: f1, at: 3s, duration: 1s, action: wipe, selector: primary, optional: true}
operations:
  - {at: 18600ms, do: restart, selector: n1, settings: {disk_free_limit: 2000000000}}
