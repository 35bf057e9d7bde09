# A ZooKeeper quirk in a KRaft cluster has no effect.
name: kafka-zookeeper-quirk-with-kraft
seed: 589
duration: 1s
systems:
  kafka:
    version: "4.2"
    brokers: 3
    coordination: kraft
    controllers: 1
    boot: 1s
    quirks: [zk-cached-version-loop]
streams:
  - name: t0
    consumers:
      - {}
