# A channel that outlives committed entries cannot publish again.
name: rolled-back-publisher
duration: 100s
seed: 3
systems:
  rabbitmq: {version: "3.13"}
streams:
  - {name: ev, home: n1, queue: {x-queue-type: quorum}, producers: [{rate: 100, at: n3}], consumers: [{at: n3, prefetch: 30, process: 14ms}]}
faults:
  - {at: 5s, action: disk-lie, selector: n1+n2, mode: all, duration: 30s}
  - {at: 30s, action: power-loss, selector: n1+n2, mode: all, duration: 15s}
x-says:
  - "later messages as out of sequence"
  - "Raft relies on fsync"
x-never:
  - "neither accepts nor delivers"
  - "resends them only"
