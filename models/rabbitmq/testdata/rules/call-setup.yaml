# Source: rabbit_channel.erl (handle_consuming_queue_down_or_eol), rabbit_amqqueue:with, OTP net_kernel
name: call-setup
title: A consumer's channel tries to reach the old master for net_setuptime before it finds the new one
duration: 40s
systems:
  rabbitmq: {version: "3.13", nodes: 3, broker: {net_ticktime: 8}, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams: [{name: q, home: n1, producers: [{at: n2, rate: 10}], consumers: [{at: n2}]}]
faults: [{at: 5s, action: power-loss, selector: n1, permanent: true}]
expect:
  all:
    - lost == 0
    - {check: write_outage in 8s..10.5s, because: "net_ticktime to 1.25 times that, and the promotion"}
    - {check: read_outage in 12s..17.5s, because: "then 4 to 7.5 s of connecting"}
