# A message expires while the mirrors are synchronised. The master must not drop it before they have their copies.
name: rabbitmq-expiry-during-synchronisation
seed: 900278
duration: 20s
systems:
  rabbitmq:
    version: "3.3"
    nodes: 3
    zones: [a, b]
    policy: {ha-mode: all, ha-sync-mode: automatic}
streams:
  - name: t0
    producers:
      - {rate: 2, expiration: 500}
faults:
  - {name: f1, at: 7400ms, duration: 2200ms, action: kill, selector: zone(a), optional: true}
