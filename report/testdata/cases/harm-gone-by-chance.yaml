# A quirk is no condition of a harm that returns with another seed.
name: harm-gone-by-chance
duration: 110s
systems:
  kafka: {version: "2.4"}
streams:
  - {name: t0, partitions: 3, producers: [{count: 2, rate: 60, maxInFlight: 1000}], consumers: [{count: 1}]}
faults:
  - {at: 15s, action: kill, selector: brokers, mode: all, duration: 45s}
  - {at: 35s, action: client-crash, selector: producer-0, duration: 5s}
x-reruns: true
x-race:
  - {harm: reordered}
x-must:
  - {harm: reordered}
x-must-not:
  - {needs: zk-cached-version-loop}
