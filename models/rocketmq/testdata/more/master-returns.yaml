# Follows RemoteBrokerOffsetStore.updateConsumeOffsetToBroker. The consumer starts without a master in its route, and hardly ever polls.
name: master-returns
title: Only from 4.9.3 to 4.9.8 does a commit find the master that is back
duration: 96s
drain: {quiet: 35s}
streams:
  - {name: t, messageSize: 200B, partitions: 2,
     producers: [{count: 1, rate: 20, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    version: "5.3"
    mode: classic
    slaves: 1
    nameservers: 1
    consumer: {pollNameServerInterval: 36000000, heartbeatBrokerInterval: 5000}
  v49: {like: rocketmq, version: "4.9"}
faults:
  - {at: 12s, duration: 38s, action: kill, selector: broker-a-0}
  - {at: 14s, duration: 2s, action: client-crash, selector: consumer-0}
expect:
  rocketmq:
    - {check: waiting >= 600, because: "it stays with the slave, which rejects its pulls; the master boots and registers by 66 s, and takes 20 messages/s"}
  v49:
    - {check: e2e_max <= 15s, because: "a commit, a heartbeat and a held pull take up to 5 s each"}
