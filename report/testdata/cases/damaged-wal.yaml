# Ra refuses a write-ahead log with a wrong checksum before its last record (ra_log_wal:is_last_record), so n2 never returns.
name: damaged-wal
duration: 60s
boot: {os: 2s}
drain: {quiet: 40s}
streams:
  - {name: t, partitions: 1, messageSize: 1KiB, producers: [{rate: 20}], consumers: [{count: 1, start: drain}]}
systems:
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {at: 10s, duration: 5s, action: kill, selector: n2}
  - {at: 14s, action: disk-corrupt, selector: n2, path: "*.wal", what: flip, offset: 50000}
  - {at: 35s, permanent: true, action: kill, selector: n1}
x-view: report
x-must:
  - {side: write, rule: rabbitmq.no-majority, host: n2, open: true}
  - {verdict: pass, text: "Ra refuses to recover it"}
