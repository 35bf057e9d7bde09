# Dead letters that a stopped target has refused stay in their quorum queue until the worker's next attempt.
name: rabbitmq-dead-letters-wait-for-their-target
duration: 10s
systems:
  rabbitmq: {version: "3.13"}
streams:
  - name: work
    home: n1
    queue:
      x-queue-type: quorum
      x-message-ttl: 1000
      x-overflow: reject-publish
      x-dead-letter-strategy: at-least-once
      x-dead-letter-exchange: ""
      x-dead-letter-routing-key: late-0
    producers: [{rate: 10, at: n1}]
    consumers: [{start: 8s, at: n1}]
  - {name: late, home: n3, consumers: [{group: late, at: n2}]}
faults:
  - {at: 2s, duration: 2s, action: kill, selector: n3}
drain: {quiet: 20s}
expect: {all: [skipped > 0]}
