name: commitlog-deleted-early
duration: 80s
systems: {rocketmq: {version: "4.9", slaves: 0, broker: {mappedFileSizeCommitLog: 1048576}}}
streams: [{name: orders, messageSize: 8KiB, producers: [{rate: 5}], consumers: [{count: 1}]}]
faults:
  - {at: 5s, duration: 65s, action: client-crash, selector: consumer-0}
  - {at: 20s, action: disk-full, fill: 87%, selector: primary}
x-must:
  - {harm: lost, rule: harm.not-guaranteed, setting: broker.diskSpaceCleanForciblyRatio=85}
  - {side: read, rule: rocketmq.queue-dropped, setting: consumer.rebalanceWaitInterval}
  - {event: failure, text: "deletes its oldest CommitLog file early"}
x-must-not:
  - {text: "deleted by age"}
