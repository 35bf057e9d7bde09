# The messages were in the queue, so confirms would not have saved them.
name: transient-without-confirms
duration: 70s
systems:
  rabbitmq: {version: "3.13", nodes: 1, producer: {delivery_mode: 1, confirms: false}}
streams: [{name: q, partitions: 1, producers: [{rate: 100}], consumers: [{prefetch: 10, process: 15ms}]}]
faults: [{at: 30s, duration: 10s, action: stop, selector: n1}]
x-view: result
x-must:
  - {harm: lost, cause: process-buffer, by: "delivery_mode: 1", rule: harm.not-guaranteed}
x-must-not:
  - {rule: harm.under-way}
