# A queue that is declared again has no mirrors if the policy was lost.
name: rabbitmq-policy-lost-with-all-disks
seed: 1665
duration: 19s
systems:
  rabbitmq:
    version: "3.12"
    nodes: 2
    quirks: [reconnect-stall]
    policy: {ha-mode: all}
streams:
  - name: t0
    producers:
      - {rate: 10, declare: reconnect}
  - name: t1
    consumers:
      - {}
faults:
  - {name: f1, at: 17s, duration: 1s, action: wipe, selector: primary, mode: all, optional: true}
