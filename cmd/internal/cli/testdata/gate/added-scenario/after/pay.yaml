name: pay
duration: 3s
workload: {producerRate: 5}
systems: {kafka: {version: "4.1", topic: {min.insync.replicas: 2}}}
expect: {kafka: [throughput > 100]}
