# Neither fault alone takes the majority away.
name: two-of-three-down
duration: 50s
workload: {producerRate: 10}
systems:
  rabbitmq: {version: "3.11", broker: {cluster_partition_handling: pause_minority}, queue: {x-queue-type: quorum}}
faults: [{at: 5s, duration: 40s, action: stop, selector: n3}, {at: 15s, duration: 15s, action: kill, selector: n2}]
x-view: report
x-golden: true
x-must:
  - {side: write, kind: down, fault: [fault-1, fault-2]}
