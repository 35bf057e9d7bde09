# Its messages are due until the load ends, and no process waits for its open sends.
name: producer-is-dead-for-good
duration: 10s
drain: {quiet: 10s}
systems: {kafka: {version: "3.9", coordination: kraft, producer: {linger.ms: 500}}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{count: 1}]}]
faults: [{at: 4s, action: client-crash, selector: producer-0, permanent: true}]
x-must:
  - {harm: unknown, rule: harm.stopped-in-flight, host: producer-0}
  - {harm: failed, status: unsent, count: 60}
  - {side: write, kind: down, open: true, length: 6..7}
