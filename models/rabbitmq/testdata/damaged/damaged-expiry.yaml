# An entry of rabbit_classic_queue_index_v2 has no checksum, and ends with its expiry. The first entry expires at once. The second
# one expires later than any timer lasts (rabbit_misc:send_after).
name: damaged-expiry
duration: 30s
streams: [{name: t, producers: [{rate: 5}], consumers: [{start: drain}]}]
systems:
  rabbitmq: {version: "4.2", nodes: 1, queue: {x-queue-type: classic}}
faults:
  - {at: 10s, duration: 5s, action: stop, selector: n1}
  - {at: 14s, action: disk-corrupt, selector: n1, path: "*.qi", what: flip, offset: 95}
  - {at: 14s, action: disk-corrupt, selector: n1, path: "*.qi", what: flip, offset: 120, bytes: 8}
