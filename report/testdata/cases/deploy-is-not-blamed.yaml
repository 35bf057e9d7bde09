# The slave misses ten seconds of 50 messages/s, of which its group has half, and is promoted after the master is wiped.
# The deploy at 10 s has no part in that. Whether a group skips the reused offsets is a race.
name: deploy-is-not-blamed
duration: 150s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 1, nameservers: 2}
streams:
  - name: order
    partitions: 4
    producers: [{count: 2, rate: 40, send: sync}]
    consumers: [{group: stock, count: 2, process: 5ms}, {group: points, count: 1, process: 10ms}]
  - name: sms
    partitions: 2
    producers: [{rate: 10}]
    consumers: [{group: sms, count: 1}]
operations:
  - {at: 10s, do: restart-client, selector: consumers, took: 3s, pause: 2s}
  - {at: 60s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 30s}
faults:
  - {at: 40s, duration: 15s, action: partition, between: [broker-a-0, broker-a-1]}
  - {at: 50s, action: wipe, selector: broker-a-0, permanent: true}
x-view: report
x-race:
  - {harm: skipped, client: stock}
  - {harm: skipped, client: sms}
x-must:
  - {harm: discarded, count: 230..270, from: 39..41, to: 49..51, rule: rocketmq.lagging-slave-promoted}
  - {text: "in order, for group stock"}
  - {text: "in order, for group points"}
  - {text: "in sms, for group sms"}
x-must-not:
  - {harm: skipped, fault: op-1}
