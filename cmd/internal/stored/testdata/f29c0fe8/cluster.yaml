name: cluster
duration: 3s
disk: {bandwidth: 1MB}
workload: {producerRate: 20, messageSize: 10kB}
systems:
  kafka: {version: "4.1"}
