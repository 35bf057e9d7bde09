# Each producer's outage is told once, with its own cause.
name: lossy-link-of-one-producer
duration: 80s
seed: 7
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, broker: {brokerRole: SYNC_MASTER}}
streams:
  - name: edge
    partitions: 2
    producers: [{rate: 30, send: sync, maxInFlight: 8, sendMsgTimeout: 1000, resend: unknown}]
    consumers: [{group: e}]
  - name: core
    partitions: 2
    producers: [{rate: 30, send: sync, maxInFlight: 8, sendMsgTimeout: 10000, retryAnotherBrokerWhenNotStoreOK: true}]
    consumers: [{group: c}]
faults:
  - {at: 10s, duration: 30s, action: loss, between: [producer-0, brokers], percent: 25%}
  - {at: 30s, duration: 8s, every: 20s, times: 2, action: pause, selector: slave(a)}
x-must:
  - {side: write, client: producer-0, rule: wait.lossy-host}
  - {side: write, rule: [rocketmq.sync-slave, common.server-paused]}
x-must-not:
  - {side: write, client: producer-1, rule: wait.lossy-host}
