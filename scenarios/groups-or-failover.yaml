# yaml-language-server: $schema=./scenario.schema.json
name: groups-or-failover
title: {en: "Keeping a RocketMQ topic writable: a second group, or a new master", zh: "让 RocketMQ 的 topic 保持可写：增加 broker 组，还是自动切换 master"}
lesson:
  en: >-
    With two broker groups, the producer retries a refused send on the other group at once. DLedger and controller mode give the same group
    a new master, which the producer finds only when it refreshes its route.
  zh: >-
    有两个 broker 组时，连接被拒绝的发送会立即改发到另一组。DLedger 和 Controller 模式会为同一个组选出新 master，但生产者要等刷新路由后才能找到它。
teaches: [R08]
seed: 1
duration: 55s
drain: {quiet: 10s}
streams:
  - {name: orders, messageSize: 256B, producers: [{rate: 10, send: sync}], consumers: [{}]}
systems:
  two-groups: {model: rocketmq, version: "5.3", mode: classic, brokerGroups: 2, slaves: 0, nameservers: 1}
  dledger: {like: two-groups, mode: dledger, brokerGroups: 1, slaves: 2}
  controller: {like: two-groups, mode: controller, brokerGroups: 1, slaves: 1, controllers: 1, broker: {allAckInSyncStateSet: true}}
faults:
  - {name: crash, at: 15050ms, action: kill, selector: primary(a)}
expect:
  all: [lost == 0]
  two-groups:
    - check: failed_sends == 0
      because: {en: "a failed send is retried on the other group", zh: "发送失败会改发到另一组"}
  dledger:
    - check: write_outage in 4s..42s
      because: {en: "writes wait for the election and the route refresh", zh: "写入要等选举完成和路由刷新"}
  controller:
    - check: write_outage <= 31s
      because: {en: "clients only have to refresh their route", zh: "只需等待客户端刷新路由"}
