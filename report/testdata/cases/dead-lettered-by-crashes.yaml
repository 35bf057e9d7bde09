# No message fails, yet many reach the delivery limit.
name: dead-lettered-by-crashes
duration: 100s
systems:
  rabbitmq: {version: "4.0", queue: {x-queue-type: quorum}}
streams: [{name: t, queue: {x-delivery-limit: 2, x-dead-letter-exchange: "", x-dead-letter-routing-key: grave-0}, backlog: {messages: 100}, producers: [{rate: 2}], consumers: [{prefetch: 100, process: 400ms}]}, {name: grave}]
faults: [{at: 5s, duration: 3s, every: 10s, times: 5, action: client-crash, selector: consumer-0}]
x-must:
  - {event: harm, text: "messages in t exceed the delivery limit"}
