# The zone takes the master and the NameServer that the producer polls.
name: zone-with-nameserver
duration: 100s
zones: [a, b, c]
workload: {partitionsPerTopic: 3, producerRate: 90}
systems:
  rocketmq: {version: "5.3", mode: controller, slaves: 2}
faults:
  - {at: 15s, duration: 40s, action: power-loss, selector: zone(a)}
x-fix: true
x-other-seeds: 9
x-view: report
x-golden: true
x-race:
  - {side: write, rule: rocketmq.lost-poll}
x-must:
  - {side: write, rule: rocketmq.lost-poll, host: producer-0, setting: producer.pollNameServerInterval}
  - {side: write, rule: rocketmq.lost-poll, host: namesrv-1, setting: producer.pollNameServerInterval}
  - {fix: write_downtime, setting: producer.pollNameServerInterval=5000}
x-must-not:
  - {rule: rocketmq.route-lacks-master}
  - {rule: rocketmq.route-to-failed-broker}
  - {rule: rocketmq.route-to-former-master}
