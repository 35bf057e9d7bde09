# One queue of a fanout is deleted.
name: deleted-queue-on-a-fanout
duration: 70s
systems:
  rabbitmq: {version: "3.12", exchanges: [events:fanout]}
streams:
  - name: live
    queue: {auto-delete: true, bindings: [events]}
    producers: [{rate: 40, exchange: events, mandatory: true}]
    consumers: [{group: live, prefetch: 20}]
  - name: archive
    queue: {bindings: [events]}
    consumers: [{group: archive, prefetch: 20, process: 5ms}]
operations:
  - {at: 15s, do: restart-client, selector: consumers, took: 8s, pause: 3s}
  - {at: 20s, do: close-connections, node: n1}
x-must:
  - {harm: skipped, rule: harm.queue-deleted, names: live-0}
