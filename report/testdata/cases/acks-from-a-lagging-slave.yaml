name: acks-from-a-lagging-slave
duration: 60s
streams:
  - name: t
    producers: [{count: 1, rate: 50}]
    consumers: [{count: 1, start: drain}]
systems:
  rocketmq: {version: "4.9", slaves: 2, broker: {brokerRole: SYNC_MASTER}}
faults:
  - {at: 10s, duration: 8s, action: pause, selector: broker-a-1}
  - {at: 15s, action: wipe, selector: broker-a-0, permanent: true}
operations:
  - {at: 25s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 5s}
x-view: result
x-must:
  - {harm: lost, cause: stranded, by: "promotion of a lagging slave", rule: [harm.files-lost, harm.not-guaranteed], host: broker-a-0}
