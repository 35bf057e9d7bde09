# No single setting helps: the queue needs replicas, and its producer has to leave the dead node.
name: dead-classic-queue
duration: 70s
workload: {producerRate: 15}
systems: {rabbitmq: {version: "4.2", nodes: 3}}
faults: [{at: 15s, action: power-loss, selector: primary, permanent: true}]
