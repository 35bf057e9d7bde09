name: consumer-and-coordinator-fail-together
duration: 20s
systems: {kafka: {version: "3.9", coordination: kraft, consumer: {session.timeout.ms: 10000}}}
workload: {producerRate: 10}
faults:
  - {at: 7s, duration: 5s, action: kill, selector: group-coordinator(g)}
  - {at: 7s, duration: 5s, action: client-crash, selector: consumer-0}
x-view: result
x-must:
  - {harm: duplicate, rule: harm.before-auto-commit, host: consumer-0, setting: consumer.auto.commit.interval.ms}
