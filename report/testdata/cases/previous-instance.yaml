# The session that expires after a consumer has been restarted is that of its previous process.
name: previous-instance
duration: 20s
workload: {producerRate: 6, partitionsPerTopic: 3, consumersPerTopic: 2}
systems: {kafka: {version: "4.1", consumer: {session.timeout.ms: 10000}}}
faults: [{at: 3s, duration: 3s, action: client-crash, selector: consumer-1}]
x-must:
  - {event: failure, text: "a session of consumer-1 in group g expires"}
