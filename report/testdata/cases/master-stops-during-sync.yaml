# A mirror restarts first, and then the master, in the middle of a synchronisation.
name: master-stops-during-sync
duration: 120s
systems:
  rabbitmq: {version: "3.10", broker: {mirroring_sync_max_throughput: 200000}, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: t0, partitions: 1, backlog: {messages: 8000}, producers: [{rate: 60}], consumers: [{prefetch: 20, process: 15ms}]}
operations:
  - {at: 15s, do: restart, order: [n3, n2, n1], wait: ready, pause: 2s}
x-must:
  - {harm: duplicate, rule: [harm.acks-not-stored, harm.shut-down], host: n1}
  - {event: in-sync, text: "is cut short when n1 goes down"}
x-must-not:
  - {event: in-sync, at: ..23, text: "which takes"}
