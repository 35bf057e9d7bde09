# Source: rabbit_channel.erl (handle_consuming_queue_down_or_eol); the manual, "Consumers"
name: consumers
title: A consumer that hangs, and consumers whose queue is gone for a while
duration: 150s
workload: {messageSize: 1KiB}
streams:
  - name: stuck                        # two consumers; the first one needs an hour for each message
    producers: [{count: 1, rate: 10}]
    consumers: [{at: n2, prefetch: 5, process: 1h}, {at: n3, prefetch: 5}]
  - name: told
    home: n1
    producers: [{count: 1, rate: 10, at: n2, resend: unknown}]
    consumers: [{at: n3, group: told}]
  - name: deaf
    home: n1
    producers: [{count: 1, rate: 10, at: n2, resend: unknown}]
    consumers: [{at: n3, stay: true, group: deaf, consumer_cancel_notify: false}]
systems:
  rabbitmq: {version: "3.10", nodes: 3, broker: {consumer_timeout: 30000}}
faults:
  - {name: home, at: 20s, duration: 2s, action: stop, selector: n1}
expect:
  rabbitmq:
    - violations == 0
    - {check: redelivered >= 5, because: "after consumer_timeout, looked at each minute, what the first consumer holds goes to the other"}
    - {check: reads_stopped of group(told) in 8s..12s, because: it is told that it is cancelled and tries again until the queue is back}
    - {check: reads_stopped of group(deaf) >= 120s, because: nobody tells it}
