# RabbitMQ 4.2.5, one run: write downtime 68.2 s, which is 3.2 s + net_ticktime + 5 s; 60 failed sends.
# The wait ends earlier if the old leader steps down before the request reaches it.
name: first-publish
title: A producer that reconnects before the election waits for the old leader
duration: 50s
drain: {quiet: 35s}
streams: [{name: t, messageSize: 200B, producers: [{rate: 20, at: n1}], consumers: [{at: n3, prefetch: 10}]}]
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}, producer: {heartbeat: 2}}
faults: [{at: 5s, duration: 30s, action: partition, selector: n1, clients: majority}]
expect:
  all: [lost == 0, write_outage in 28s..85s]
