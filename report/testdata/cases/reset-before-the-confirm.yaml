# The sends were on a connection that existed.
name: reset-before-the-confirm
duration: 70s
systems: {rabbitmq: {version: '4.2', queue: {x-queue-type: quorum}}}
streams: [{name: ev, partitions: 1, producers: [{rate: 60, at: n2}], consumers: [{at: n1, prefetch: 50}]}]
faults: [{at: 5s, duration: 55s, action: delay, between: [producers, brokers], latency: 120ms}, {at: 15s, duration: 3s, action: reset, between: [producers, brokers], every: 15s, times: 3}]
x-must:
  - {harm: unknown, status: ShutdownSignalException, rule: harm.client-rule}
