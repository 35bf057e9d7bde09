# The broker keeps running until it can hand over.
name: shutdown-without-a-controller
duration: 40s
systems:
  kafka: {version: "4.1"}
streams: [{name: orders, producers: [{rate: 5}], consumers: [{count: 1}]}]
faults: [{at: 2s, action: kill, selector: controller-1+controller-2, mode: all, duration: 20s}, {at: 5s, action: stop, selector: broker-1, duration: 5s}]
x-must:
  - {event: failure, host: broker-1, at: 20.., text: "completes its shutdown only now"}
x-must-not:
  - {text: "is restarted"}
