# The quorum queue has a new leader after 10 s. Only its clients do not recover.
name: clients-stuck-after-an-election
duration: 90s
workload: {producerRate: 20, partitionsPerTopic: 3}
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
faults:
  - {at: 20s, action: power-loss, selector: primary, permanent: true}
x-view: report
x-must:
  - {side: write, open: true}
  - {side: write, host: producer-0, setting: producer.interrupt_blocked_publish=false}
x-verbose:
  - {text: "is elected leader of t0-0"}
  - {harm: failed, status: unsent}
