# Without the first fault, the one that waits for it does not occur either.
name: rerun-removes-a-trigger
duration: 150s
systems: {rocketmq: {version: "5.0.0", mode: controller, broker: {allAckInSyncStateSet: true}}}
streams: [{name: t, partitions: 4, producers: [{rate: 50}], consumers: [{count: 1}]}]
faults: [{name: a, at: 10s, action: kill, selector: broker-a-1, duration: 30s},{at: 40s, action: delay, latency: 2s, direction: to, between: [broker-a-0, controller-1+controller-2+controller-3], duration: 20s},{when: {event: sync-state-set, nth: 2, after: a}, action: kill, selector: broker-a-0, duration: 40s}]
x-reruns: true
x-must:
  - {side: write, kind: down, needs: a}
  - {text: "the later fault whose trigger depends on it"}
