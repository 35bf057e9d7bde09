name: only-a-minor-fix
seed: 3
duration: 200s
systems:
  kafka: {version: "4.1", consumer: {enable.auto.commit: false}}
streams: [{name: t, partitions: 8, producers: [{rate: 40, keys: 100}], consumers: [{count: 8, process: 20ms}]}]
faults: [{at: 30s, action: power-loss, selector: brokers, mode: all, crash: none, duration: 10s}]
