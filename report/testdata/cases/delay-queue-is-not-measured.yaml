# A dead letter has no due time, so a stall of a delay queue must not pass for "no outage".
name: delay-queue-is-not-measured
duration: 20s
systems: {rabbitmq: {version: "3.13", nodes: 1}}
streams:
  - {name: delay, queue: {x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: work-0}, producers: [{rate: 20}]}
  - {name: work, consumers: [{count: 1}]}
faults: [{at: 5s, duration: 8s, action: pause, selector: n1}]
expect: {all: [read_outage < 1s]}
x-must:
  - {side: write, kind: down, length: 7.5..8.5, rule: common.server-paused}
  - {text: "because the consumers receive only dead letters"}
  - {verdict: fail}
