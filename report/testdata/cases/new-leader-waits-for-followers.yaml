# A pause and a failed send that are over within a few samples have their own causes.
name: new-leader-waits-for-followers
duration: 12s
systems:
  kafka: {version: "3.9", coordination: kraft, producer: {retries: 0, enable.idempotence: false}}
streams: [{name: orders, producers: [{rate: 100}], consumers: [{count: 1}]}]
faults: [{at: 5s, action: stop, selector: primary, duration: 5s}]
x-says:
  - "a pause of 458 ms, within the SLO of 1 s Cause: the new leader, broker-2, waits for the first fetch"
  - "retries=0) Cause: broker-1 is shutting down"
