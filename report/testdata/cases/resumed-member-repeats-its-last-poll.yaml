# A member that resumes after its eviction processes what the new owner has already processed.
name: resumed-member-repeats-its-last-poll
duration: 150s
systems:
  kafka: {version: "3.9", coordination: kraft, consumer: {group.instance.id: app, session.timeout.ms: 60000}}
streams: [{name: clicks, partitions: 4, producers: [{rate: 80, keys: 40}], consumers: [{count: 2, process: 5ms}]}]
faults: [{at: 20s, duration: 80s, action: pause, selector: consumer-1}]
x-race:
  - {harm: duplicate, rule: harm.read-on}
x-must:
  - {harm: duplicate, rule: harm.read-on}
  - {harm: duplicate, rule: [harm.uncommitted, harm.session-expired, harm.paused], host: consumer-1}
