# The incident includes the messages that waited in the downtime.
name: backlog-before-writes-resume
duration: 100s
systems:
  rabbitmq: {version: "4.1", queue: {x-queue-type: quorum, x-max-length: 1000, x-overflow: reject-publish}}
streams: [{name: t0, partitions: 1,  producers: [{rate: 60}], consumers: [{prefetch: 20, process: 8ms}]}]
faults: [{at: 10s, duration: 50s, action: client-crash, selector: consumer-0}, {at: 40s, duration: 10s, action: stop, selector: primary}]
x-must:
  - {side: read, wait: 49..51}
