# The disk ignores fsync, and the power loss keeps each page by its own draw. That leaves a wrong checksum before the last record,
# which ra_log_wal:is_last_record refuses. The other node alone cannot elect a leader.
name: holes-in-the-wal
duration: 30s
boot: {os: 2s}
streams: [{name: t, home: n2, messageSize: 16KiB, producers: [{at: n1, rate: 20}], consumers: [{at: n1}]}]
systems:
  rabbitmq: {version: "3.13", nodes: 2, queue: {x-queue-type: quorum}}
faults:
  - {at: 2s, duration: 9s, action: disk-lie, selector: n2}
  - {at: 10s, duration: 2s, action: power-loss, selector: n2, crash: pages}
