# The stream coordinator is no quorum queue, and takes no command to shrink.
name: forgotten-node-with-a-stream
duration: 15s
workload: {producerRate: 10}
systems: {rabbitmq: {version: "4.0", queue: {x-queue-type: stream}, consumer: {prefetch: 100}}}
operations: [{at: 3s, do: stop, selector: n3}, {at: 8s, do: forget-node, node: n3}]
expect: {rabbitmq: [lost == 0, write_outage <= 1s]}
x-view: result
x-must:
  - {event: operation, names: n3, at: 8}
