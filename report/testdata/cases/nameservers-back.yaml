# The NameServers are back at 61 s, and the new master registers with them later.
name: nameservers-back
duration: 110s
workload: {producerRate: 10}
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true}}
faults:
  - {at: 5s, duration: 55s, action: kill, selector: namesrv, mode: all}
  - {at: 15s, duration: 80s, action: kill, selector: primary}
x-view: result
x-must:
  - {side: write, rule: rocketmq.master-unregistered, host: broker-a-2}
  - {side: read, rule: rocketmq.route-to-former-master, host: consumer-0, setting: consumer.pollNameServerInterval}
x-must-not:
  - {side: read, rule: rocketmq.lost-poll}
  - {side: write, rule: rocketmq.lost-poll}
