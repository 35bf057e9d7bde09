# A DLedger member lost the last entries of one ConsumeQueue, and a consumer reads from it.
name: shifted-consume-queue
duration: 110s
systems: {rocketmq: {version: "4.8.0", mode: dledger, nameservers: 3, producer: {retryAnotherBrokerWhenNotStoreOK: true}}}
streams: [{name: t0, partitions: 4, producers: [{count: 2, rate: 40, send: sync}], consumers: [{count: 2}]}]
faults: [{at: 15s, action: power-loss, selector: primary+namesrv-1, mode: all, duration: 50s}]
x-race:
  - {harm: skipped}
x-must:
  - {harm: skipped, by: "#7355", rule: harm.known-defect}
