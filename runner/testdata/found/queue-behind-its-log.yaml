# Every broker loses its power. The logs have all messages, but one queue was flushed a second before the other and is not rebuilt: its newest
# messages get smaller offsets than they had, and the group, which has been there, does not get the one that it still lacks.
name: queue-behind-its-log
seed: 41
duration: 22s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 100B, producersPerTopic: 1, producerRate: 120, consumersPerTopic: 1}
systems:
  rocketmq: {version: "4.9", slaves: 2, mode: dledger}
faults:
  - {at: 19s, duration: 2s, action: delay, selector: primary, latency: 11ms}
  - {at: 20510ms, duration: 438ms, action: power-loss, selector: broker-a-0+broker-a-1+broker-a-2}
x-found:
  rocketmq: ["skipped known #7355", given up RemotingTooMuchRequestException]
expect:
  all: [skipped == 1, violations == 0]
