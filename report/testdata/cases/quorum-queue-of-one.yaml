# One member needs no majority.
name: quorum-queue-of-one
duration: 60s
systems: {rabbitmq: {version: "3.13", queue: {x-queue-type: quorum, x-quorum-initial-group-size: 1}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 20s, action: kill, selector: n1}]
x-must:
  - {side: write, rule: rabbitmq.only-member}
x-must-not:
  - {rule: rabbitmq.no-majority}
