# amqp091-go gives up a silent connection after 15 s (connection.go, defaultHeartbeat). By then this producer has written less than
# the smallest send buffer of 24 KiB, and after the 90 s of the broker's heartbeat more than the largest one of 72 KiB.
name: blocked-publish-and-heartbeat
duration: 200s
systems:
  rabbitmq: {version: "4.2", nodes: 2}
streams: [{name: t, messageSize: 1KiB, home: n2, producers: [{rate: 1, at: n1}], consumers: [{at: n2}]}]
faults: [{at: 5s, duration: 190s, action: partition, between: [producer-0, n1]}]
x-view: report
x-must:
  - {side: write, rule: rabbitmq.stuck-by-defaults}
