# Follows RouteInfoManager.registerBroker of 5.3.3.
name: slave-registers
title: A restarted NameServer learns the topics of a group without a master from its slave
duration: 180s
streams:
  - {name: t, messageSize: 200B, partitions: 2,
     producers: [{rate: 20, send: sync}], consumers: [{process: 200ms, pullThresholdForQueue: 5, pullBatchSize: 2}]}
systems:
  rocketmq: {model: rocketmq, version: "5.3", nameservers: 1, broker: {slaveReadEnable: true}}
faults:
  - {at: 70020ms, duration: 100s, action: kill, selector: primary}
  - {at: 70020ms, duration: 3s, action: kill, selector: namesrv-1}
expect:
  all:
    - {check: read_outage <= 70s, because: "the NameServer's restart, then 30 s each for the registration and the poll"}
