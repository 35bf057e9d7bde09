# A shorter request.timeout.ms in the producers alone leaves one partition unread until the leader resumes.
name: consumers-need-the-timeout-too
duration: 60s
streams: [{name: orders, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}
faults: [{at: 10s, duration: 25s, action: pause, selector: primary}]
