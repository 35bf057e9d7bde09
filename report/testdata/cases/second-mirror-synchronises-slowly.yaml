# Two synchronisations begin within a moment.
name: second-mirror-synchronises-slowly
duration: 80s
systems:
  rabbitmq: {version: "3.8", queue: {x-queue-mode: lazy}}
streams:
  - {name: orders, partitions: 1, backlog: {messages: 10000}, producers: [{rate: 50, at: n1}], consumers: [{process: 10ms, prefetch: 20, at: n1}]}
faults:
  - {at: 5s, action: bandwidth, between: [n1, n3], rate: 4Mbit}
operations:
  - {at: 15s, do: set-policy, name: ha, pattern: ".*", definition: {ha-mode: all, ha-sync-mode: automatic}}
x-view: result
x-must:
  - {side: write, rule: [rabbitmq.mirror-sync, common.while, common.bandwidth-limit], host: [n1, n3]}
  - {event: in-sync, host: n1, text: "which takes"}
