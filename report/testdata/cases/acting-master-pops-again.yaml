name: acting-master-pops-again
duration: 50s
systems: {rocketmq: {version: "5.3", mode: acting-master, broker: {defaultMessageRequestMode: POP}, consumer: {pollNameServerInterval: 2000}}}
streams: [{name: t, partitions: 1, producers: [{rate: 10}], consumers: [{clientRebalance: false}]}]
faults: [{at: 15s, duration: 15s, action: kill, selector: primary}]
x-view: result
x-must:
  - {harm: duplicate, rule: rocketmq.older-pop-offset}
