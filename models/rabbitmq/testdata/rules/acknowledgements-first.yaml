# rabbit_amqqueue_process:prioritise_cast takes acks and notify_sent before publishes.
name: acknowledgements-first
title: A saturated classic queue delivers as fast as it accepts
duration: 1s
warmup: 400ms
systems:
  rabbitmq: {version: "4.2", nodes: 1, producer: {delivery_mode: 1}}
streams: [{name: q, producers: [{rate: max}], consumers: [{prefetch: 1000}]}]
expect:
  all: [delivered_rate > 0.95 * throughput]
