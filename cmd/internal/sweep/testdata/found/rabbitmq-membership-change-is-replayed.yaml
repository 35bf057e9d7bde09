# A restarted leader applies its own earlier removal again, which must not delete its member and cancel the consumers.
name: rabbitmq-membership-change-is-replayed
seed: 8103039
duration: 26s
hardware: hdd
network: {betweenZones: {bandwidth: 5MB}, links: [{between: [a, b], latency: 30ms}]}
systems:
  rabbitmq:
    version: "3.9"
    nodes: 2
    zones: [a, b, c]
    queue: {x-queue-type: quorum}
streams:
  - name: t0
    partitions: 3
    producers:
      - {rate: 2}
    consumers:
      - {start: drain}
      - {group: t0-a, fail: 100%}
faults:
  - {name: f1, at: 3567ms, duration: 506ms, action: stop, selector: primary, optional: true}
  - {name: f2, at: 20031ms, duration: 4390ms, action: wipe, selector: primary, optional: true}
  - {name: f3, at: 20300ms, duration: 3403ms, action: kill, selector: zone(a), optional: true}
operations:
  - {at: 17500ms, do: shrink, queue: t0-0, node: n1}
  - {at: 18731ms, do: grow, queue: t0-0, node: n1}
