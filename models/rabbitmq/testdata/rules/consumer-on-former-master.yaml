# Source: rabbit_channel.erl (handle_consuming_queue_down_or_eol) and rabbit_amqqueue:with. Real runs of 3.13.7 lost nothing this way.
name: consumer-on-former-master
title: A channel registers its consumer again before a mirror is promoted, and the call reaches the old master when the partition heals
duration: 50s
drain: {quiet: 40s}
streams:
  - name: q
    home: n1
    messageSize: 200B
    producers: [{at: n1, count: 1, rate: 10}]
    consumers: [{at: n2, count: 1, prefetch: 10}]
systems:
  rabbitmq: {version: "3.13", nodes: 2, policy: {ha-mode: all, ha-sync-mode: automatic}, broker: {net_ticktime: 8}}
faults:
  - {at: 5s, duration: 11s, action: partition, between: [n1, n2]}
  - {at: 30s, duration: 2s, action: stop, selector: n1}
expect:
  rabbitmq:
    - violations == 0
    - {check: lost == 0, because: the consumer on n2 receives what n1 accepts until n1 stops}
