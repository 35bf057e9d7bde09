# yaml-language-server: $schema=./scenario.schema.json
name: two-node-pause-minority
title:
  en: "pause_minority with two nodes: losing either node stops the cluster"
  zh: "两节点集群使用 pause_minority：任一节点故障都会导致整体不可用"
lesson:
  en: >-
    Half of the nodes is not a majority. With two nodes and pause_minority, a partition pauses both sides, and even a
    crash of one node pauses the other, although it has all the data. With three nodes the same faults cost only about
    a second, or the failure detection time.
  zh: >-
    一半的节点不构成多数派。两节点集群使用 pause_minority 时，网络分区会让两侧都暂停；即使只是一个节点宕机，数据完好的另一个节点也会暂停。换成三个节点，同样的故障只会中断约一秒，或一个故障检测周期。
teaches: [B08, B07]
seed: 1
duration: 50s
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n2}]
hardware: cloud-ssd
systems:
  rabbitmq-2-nodes:
    model: rabbitmq
    version: "3.12"
    nodes: 2
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-3-nodes: {like: rabbitmq-2-nodes, nodes: 3}
  rabbitmq-2-nodes-ignore: {like: rabbitmq-2-nodes, broker: {cluster_partition_handling: ignore}}
faults:
  - {name: crash, at: 10s..12s, duration: 20s, action: kill, selector: n1}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0, lost == 0]
  rabbitmq-2-nodes:
    - check: writes_stopped >= 19s
      because:
        en: "the surviving node is not a majority, so it pauses until the other one returns"
        zh: "剩下的节点不构成多数派，会一直暂停到另一个节点恢复"
  rabbitmq-3-nodes:
    - check: write_outage < 2s
      because: {en: "two nodes out of three are a majority", zh: "三个节点还剩两个，构成多数派"}
  rabbitmq-2-nodes-ignore:
    - check: write_outage < 2s
      because:
        en: "no node pauses, but a partition would cause a split brain"
        zh: "没有节点会暂停，但发生网络分区时会脑裂"
