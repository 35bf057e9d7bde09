# Found by: mqsim sweep --random --model kafka --set kafka.version=2.8 --unbounded --seed 424
# 5 of 10 faults are left after 93 runs.
# class: invariant kafka-I3
# story: invariant kafka-I3 (kafka-I3: t0-0 on broker-1: the new leader's log ends at 265, 271 were committed) after cpu of broker-1 at 16.596 s for 0.655 s, then cpu of broker-2 at 16.596 s for 0.655 s, then cpu of broker-3 at 16.596 s for 0.655 s, then cpu of broker-4 at 16.596 s for 0.655 s, then cpu of broker-5 at 16.596 s for 0.655 s, then disk-slow of broker-1 at 17 s for 2 s, then disk-slow of broker-2 at 17 s for 2 s, then disk-slow of broker-3 at 17 s for 2 s, then disk-slow of broker-4 at 17 s for 2 s, then disk-slow of broker-5 at 17 s for 2 s, then cpu of broker-1 at 17.252 s for 0.292 s, then stop of broker-1 at 17.261 s for 0.281 s, then stop of broker-2 at 17.261 s for 0.281 s, then stop of broker-3 at 17.261 s for 0.281 s, then stop of broker-4 at 17.261 s for 0.281 s, then stop of broker-5 at 17.261 s for 0.281 s, then cpu of broker-1 at 17.6 s for 0.6 s.
# autopsy of p0-773 (unreplicated-tail):
#   17.587699 s  producer-0  sent  to broker-1
#   17.587976 s  broker-1  arrived  from producer-0
#   17.588004 s  broker-1  written  kafka-logs/t0-0/00000000000000000000.log
#   17.588004 s  broker-1  terms  acks=1; the answer waits for no follower
#   17.588322 s  broker-2  arrived  from broker-1
#   17.588329 s  producer-0  acked  by broker-1
#   32.524015 s  broker-1  synced  kafka-logs/t0-0/00000000000000000000.log
#   38.728845 s  broker-1  removed  kafka-logs/t0-0/00000000000000000000.log: truncated to epoch 0 end offset 258 (leader broker-2)
name: random-kafka-424
seed: 424
duration: 20s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 4KiB, producersPerTopic: 1, producerRate: 44, consumersPerTopic: 0}
systems:
  kafka:
    version: "2.8"
    brokers: 5
    coordination: zookeeper
faults:
  - {name: f1, at: 16596ms, duration: 655ms, action: cpu, selector: broker-1+broker-2+broker-3+broker-4+broker-5, factor: 500, optional: true}
  - {name: f2, at: 17252ms, duration: 292ms, action: cpu, selector: primary, optional: true}
  - {name: f3, at: 17s, duration: 2s, action: disk-slow, selector: broker-1+broker-2+broker-3+broker-4+broker-5, factor: 5, optional: true}
  - {name: f4, at: 17261ms, duration: 281ms, action: stop, selector: broker-1+broker-2+broker-3+broker-4+broker-5, optional: true}
  - {name: f5, at: 17600ms, duration: 600ms, action: cpu, selector: primary, factor: 50, optional: true}
