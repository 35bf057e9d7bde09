# The messages that expire into a dead-letter queue have waited since the crash.
name: dead-letters-wait-too
duration: 90s
systems:
  rabbitmq: {version: "3.13"}
streams:
  - name: otp
    home: n1
    queue: {x-queue-type: quorum, x-message-ttl: 10000, x-dead-letter-exchange: "", x-dead-letter-routing-key: expired-0}
    producers: [{rate: 40, at: n1}]
    consumers: [{prefetch: 20, at: n1}]
  - name: expired
    home: n3
    consumers: [{prefetch: 20, at: n2, group: dlq}]
faults:
  - {at: 10s, duration: 45s, action: client-crash, selector: consumer-0}
  - {at: 30s, duration: 10s, action: kill, selector: n3}
x-must:
  - {side: read, kind: down, entry: resumed, from: 9..11, length: 44..46}
x-must-not:
  - {text: "counted from"}
