name: one-group-in-the-short-form
duration: 10s
systems: {rocketmq: {version: "4.9", consumer: {group: g}}}
workload: {topics: 2, partitionsPerTopic: 2, producerRate: 20}
