# Follows MQClientInstance.startScheduledTask. A producer of RocketMQ 5.3.3 closed its connection to a paused broker every 3 s.
name: overdue-heartbeat
title: A heartbeat that fell due during a timeout is sent at once, and its timeout closes the connection again
duration: 27s
streams: [{name: t, partitions: 2, producers: [{count: 2, rate: 20}], consumers: [{count: 1}]}]
systems:
  rocketmq: {version: "5.3", producer: {heartbeatBrokerInterval: 3000}}
faults:
  - {at: 6500ms, duration: 12700ms, action: pause, selector: broker-a-0}
expect:
  all:
    - {check: duplicates in 170..250, because: "each of three or four closed connections has the sends of 3 s retried, at 20/s"}
