# The one message that was lost in the crash did not wait, so it does not start the read downtime.
name: downtime-begins-later
duration: 80s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0, broker: {transientStorePoolEnable: true}}
streams:
  - {name: track, partitions: 4, producers: [{count: 2, rate: 100, send: sync}], consumers: [{count: 2}]}
faults:
  - {at: 20100ms, duration: 15s, action: kill, selector: master(b)}
x-race:   # a message is in the buffer, and a pull reaches the restarted broker before a heartbeat
  - {harm: lost}
  - {side: read, blocker: subscription}
x-must:
  - {side: read, kind: down, entry: resumed, rule: rocketmq.subscription-unknown, from: 35..}
x-must-not:
  - {side: read, kind: down, partition: track-0, partitions: 4.., from: ..35}
