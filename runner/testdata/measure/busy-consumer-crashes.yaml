# A consumer that needs 5 s for each message holds two queues until it crashes. The other one takes them over at once.
name: busy-consumer-crashes
duration: 50s
streams: [{name: orders, partitions: 4, producers: [{rate: 20, send: sync}], consumers: [{}, {start: 8s, process: 5s}]}]
systems: {rocketmq: {version: "4.9", slaves: 0}}
faults: [{at: 36s, permanent: true, action: client-crash, selector: consumer-1}]
expect: {all: [read_downtime == 0s, read_availability == 100%, peak_lag > 200]}
