# The copy itself takes a moment.
name: alarm-pauses-the-synchronisation
duration: 110s
systems:
  rabbitmq: {version: "3.11", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: orders, partitions: 1, backlog: {messages: 5000}, producers: [{rate: 50}], consumers: [{prefetch: 20, process: 15ms}]}
faults:
  - {at: 10s, duration: 10s, action: stop, selector: n3}
  - {at: 22s, duration: 45s, action: memory, selector: n1, used: 70%}
x-view: result
x-must:
  - {side: write, rule: rabbitmq.sync-paused, setting: broker.vm_memory_high_watermark}
