# The network is whole again, and nodes still wait: for the end of an attempt to connect, or for the next look at who is there.
name: nodes-that-look-for-each-other
duration: 45s
streams:
  - {name: t0, home: n1, partitions: 1, producers: [{count: 1, rate: 50, at: n2, stay: true}]}
systems:
  rabbitmq-khepri:
    model: rabbitmq
    version: "4.2"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    broker: {net_ticktime: 8}
  rabbitmq-pauses: {like: rabbitmq-khepri, version: "4.0", broker: {cluster_partition_handling: pause_minority}}
faults: [{at: 5s, duration: 27s, action: partition, selector: n1}]
x-view: result
x-must:
  - {system: rabbitmq-khepri, side: write, rule: rabbitmq.nodes-reconnecting, host: [n2, n1]}
  - {system: rabbitmq-pauses, side: write, rule: rabbitmq.pause-minority, host: n1}
x-must-not:
  - {system: rabbitmq-khepri, unexplained: true}
  - {system: rabbitmq-pauses, unexplained: true}
