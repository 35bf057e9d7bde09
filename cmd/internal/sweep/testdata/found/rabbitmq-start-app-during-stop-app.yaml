# start_app comes while stop_app still waits for a silent node.
name: rabbitmq-start-app-during-stop-app
seed: 2518
duration: 6s
systems:
  rabbitmq:
    version: "2.8.7"
    nodes: 2
    home: n1
    policy: {ha-mode: all}
streams:
  - name: t0
    consumers:
      - {}
faults:
  - {name: f1, at: 4s, duration: 1s, action: power-loss, selector: n1, optional: true}
  - {name: f2, at: 4s, duration: 1s, action: stop, selector: n2, process: app, optional: true}
