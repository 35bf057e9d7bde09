# The promoted slave dies with its messages. The master that returns was never a slave.
name: old-master-outlives-the-new
duration: 60s
systems: {rocketmq: {version: "5.3", nameservers: 1, slaves: 1, producer: {pollNameServerInterval: 2000}, consumer: {pollNameServerInterval: 2000}}}
streams: [{name: orders, producers: [{rate: 2}], consumers: [{}]}]
operations: [{at: 3s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}]
faults: [{at: 2s, duration: 50s, action: kill, selector: broker-a-0}, {at: 50s, action: wipe, selector: broker-a-1, permanent: true}]
x-view: result
x-must:
  - {harm: discarded, rule: harm.disk-lost, host: broker-a-1}
x-must-not:
  - {rule: rocketmq.lagging-slave-promoted}
