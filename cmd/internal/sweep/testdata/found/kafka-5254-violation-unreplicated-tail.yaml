# Found by: mqsim sweep --random --model kafka --set kafka.version=0.10 --unbounded --seed 5254
# 3 of 6 faults are left after 40 runs.
# class: violation unreplicated-tail
# story: 97 messages are "unreplicated-tail" and no setting allows it (such as p0-764, p0-766, p0-768) after stop of broker-1 at 26 s for 1 s, then bandwidth of broker-1 at 26 s for 7 s, then power-loss of broker-1 at 33 s for 1 s, then power-loss of broker-2 at 33 s for 1 s, then power-loss of broker-3 at 33 s for 1 s.
# autopsy of p0-764 (unreplicated-tail):
#   26.360954 s  producer-0  sent  to broker-2
#   26.361212 s  broker-2  arrived  from producer-0
#   26.361238 s  broker-2  written  kafka-logs/t0-0/00000000000000000000.log
#   27.336741 s  broker-3  arrived  from broker-2
#   27.336766 s  broker-3  written  kafka-logs/t0-0/00000000000000000000.log
#   27.341408 s  producer-0  acked  by broker-2
#   33 s  broker-2  lost-in-power-loss  kafka-logs/t0-0/00000000000000000000.log
#   33 s  broker-3  lost-in-power-loss  kafka-logs/t0-0/00000000000000000000.log
name: random-kafka-5254
seed: 5254
duration: 35s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 100B, producersPerTopic: 1, producerRate: 29, consumersPerTopic: 0}
systems:
  kafka:
    version: "0.10"
    brokers: 3
    coordination: zookeeper
    producer: {acks: all}
faults:
  - {name: f1, at: 26s, duration: 1s, action: stop, selector: primary, optional: true}
  - {name: f2, at: 26s, duration: 7s, action: bandwidth, selector: primary, rate: 20KB, optional: true}
  - {name: f3, at: 33s, duration: 1s, action: power-loss, selector: broker-1+broker-2+broker-3, crash: pages, optional: true}
