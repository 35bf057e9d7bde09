# Sends to one of two masters fail at once for 40 s. The producer succeeds on the other one between the failures.
name: quiet-producer
duration: 60s
streams: [{name: orders, partitions: 4, producers: [{rate: 0.5}], consumers: [{}]}]
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0, producer: {retryTimesWhenSendFailed: 0, retryTimesWhenSendAsyncFailed: 0}}
faults: [{at: 10s, duration: 40s, action: disk-full, selector: master(a), fill: 95%}]
expect: {all: [write_outage > 32s]}   # up to four messages pass before the next one meets that master
