# Both brokers end as masters. Whichever the route names, the other one still serves its own messages.
name: old-master-returns-beside-the-new
duration: 70s
systems: {rocketmq: {version: "5.3", nameservers: 1, slaves: 1, producer: {pollNameServerInterval: 2000}, consumer: {pollNameServerInterval: 2000}}}
streams: [{name: orders, producers: [{rate: 2}], consumers: [{}]}]
operations: [{at: 3s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}]
faults: [{at: 2s, duration: 50s, action: kill, selector: broker-a-0}]
x-view: result
x-race:
  - {harm: skipped}
x-must:
  - {harm: skipped, by: brokerId=0}
x-must-not:
  - {harm: discarded}
