# A send that only reached a socket buffer ends no downtime.
name: alarm-that-never-clears
duration: 100s
systems: {rabbitmq: {version: '3.7', nodes: 1, broker: {vm_memory_high_watermark.relative: 0.008}}}
streams: [{name: t, messageSize: 64KiB, producers: [{rate: 50, confirms: false, delivery_mode: 1}], consumers: [{process: 100ms}]}]
x-must:
  - {side: write, rule: rabbitmq.watermark-too-low, setting: broker.vm_memory_high_watermark}
  - {side: write, kind: down, open: true, length: 99..}
x-must-not:
  - {side: write, kind: down, entry: resumed}
