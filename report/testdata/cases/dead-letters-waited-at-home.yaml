# Messages that expire into another queue have waited in their own.
name: dead-letters-waited-at-home
duration: 100s
seed: 122
systems:
  rabbitmq: {version: "3.12"}
streams:
  - {name: work, home: n1, queue: {x-message-ttl: 10000, x-dead-letter-exchange: "", x-dead-letter-routing-key: dlq-0}, producers: [{rate: 40, at: n1}], consumers: [{prefetch: 20, at: n1}]}
  - {name: dlq, home: n2, consumers: [{at: n3}]}
faults:
  - {at: 15s, duration: 50s, action: client-crash, selector: consumer-0}
  - {at: 35s, duration: 15s, action: kill, selector: n2}
x-must:
  - {side: read, kind: down, entry: resumed, from: 14..16, length: 49..51}
x-must-not:
  - {side: read, head-of-line: true}
