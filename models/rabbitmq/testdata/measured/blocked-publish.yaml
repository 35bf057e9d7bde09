# RabbitMQ 4.2.5 and amqp091-go 1.17, one run of "stuck": write downtime 55.9 s. The other two systems follow from the source.
name: blocked-publish
title: A publish in a full socket buffer outlasts the heartbeat timeout
duration: 45s
drain: {quiet: 35s}
streams: [{name: t, messageSize: 1KiB, home: n2, producers: [{rate: 50, at: n1}], consumers: [{at: n2, prefetch: 10}]}]
systems:
  stuck: {model: rabbitmq, version: "4.2", nodes: 2, producer: {heartbeat: 5}}
  interrupted: {model: rabbitmq, version: "4.2", nodes: 2, producer: {heartbeat: 5, interrupt_blocked_publish: true}}
  not-full-yet: {model: rabbitmq, version: "4.2", nodes: 2, producer: {heartbeat: 1},
    streams: [{name: t, messageSize: 200B, home: n2, producers: [{rate: 50, at: n1}], consumers: [{at: n2, prefetch: 10}]}]}
faults: [{at: 5s, duration: 30s, action: partition, between: [producer-0, n1]}]
expect:
  all: [lost == 0]
  stuck: [write_outage in 28s..70s]
  interrupted: [write_outage < 10s]
  not-full-yet: [write_outage < 3s]
