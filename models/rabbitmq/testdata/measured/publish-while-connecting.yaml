# rabbit_classic_queue:deliver casts to the queue and monitors it, and Erlang holds both while it connects (net_setuptime, 7 s).
# The publishes of the last attempt are confirmed late. One run of RabbitMQ 4.2.5 failed 328 sends, and was down for 20.5 s.
name: publish-while-connecting
title: A publish waits while Erlang connects to the queue's node
duration: 40s
streams: [{name: q, home: n1, producers: [{at: n2, stay: true, rate: 20}], consumers: [{at: n1, stay: true}]}]
systems:
  rabbitmq: {version: "4.2", broker: {net_ticktime: 8}, queue: {x-queue-type: classic}}
faults: [{at: 5s, duration: 20s, action: partition, selector: n1}]
expect:
  all: [lost == 0, failed_sends in 290..370, write_outage in 20s..25s]
