# A channel that outlives committed entries cannot publish again.
name: rolled-back-publisher
duration: 100s
systems:
  rabbitmq: {version: "3.13"}
streams:
  - {name: ev, home: n1, queue: {x-queue-type: quorum}, producers: [{rate: 100, at: n3}], consumers: [{at: n3, prefetch: 30, process: 14ms}]}
faults:
  - {at: 5s, action: disk-lie, selector: n1+n2, mode: all, duration: 30s}
  - {at: 30s, action: power-loss, selector: n1+n2, mode: all, duration: 15s}
x-race:
  - {side: write, rule: rabbitmq.publisher-out-of-sequence}
x-must:
  - {side: write, rule: rabbitmq.publisher-out-of-sequence}
  - {harm: lost, cause: stranded, by: "a disk that ignores fsync", rule: harm.not-guaranteed}
x-must-not:
  - {rule: rabbitmq.channel-resend}
  - {text: "neither accepts nor delivers"}
