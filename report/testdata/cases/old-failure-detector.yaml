# The failure detector polled every second before 3.8.9.
name: old-failure-detector
duration: 60s
systems: {rabbitmq: {version: "3.8.2", queue: {x-queue-type: quorum}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 10s, action: pause, selector: n1}]
x-says:
  - "checks every 1 s"
