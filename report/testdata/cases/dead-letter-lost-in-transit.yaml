# The dead letters leave n2 before it has marked n1 as down. No replica is involved in their loss.
name: dead-letter-lost-in-transit
duration: 10s
systems: {rabbitmq: {version: "3.13"}}
streams:
  - name: delay
    home: n2
    queue: {x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: work-0}
    producers: [{rate: 10, at: n2}]
  - {name: work, home: n1, consumers: [{at: n3}]}
faults:
  - {at: 3s, duration: 3s, action: partition, between: [n1, n2]}
  - {at: 5s, duration: 2s, action: kill, selector: n1}
expect: {all: [lost.process-buffer == lost]}
x-must:
  - {harm: lost, cause: process-buffer, by: x-dead-letter-exchange, from: 1.9..2.2}
