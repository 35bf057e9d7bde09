# yaml-language-server: $schema=./scenario.schema.json
name: rocketmq-modes
title:
  en: "The master crashes: how long do writes stop in each RocketMQ mode?"
  zh: "master 宕机：RocketMQ 各种部署模式下写入中断多久？"
lesson:
  en: >-
    In classic mode the group waits for the same master to return. In acting-master mode a slave serves reads, offset
    commits and locks, but no writes, and the returning master first copies the offsets back, so the write outage is
    even longer. DLedger elects a new master: 4 to 6 s to detect the failure, one failed round of voting in the old
    term, then up to 30 s for clients to refresh their route. In controller mode the closed connection triggers an
    election within milliseconds, and only the route refresh remains. With allAckInSyncStateSet the new master has
    every message, so none of the four loses acknowledged messages. This run uses 5.3. Since 5.4, an isolated
    master can lose messages despite that setting, so use inSyncReplicas=2 instead, and count only SEND_OK as success.
  zh: >-
    经典主从模式只能等原 master 恢复。Slave 代理 Master 模式下，slave 可以处理读取、位点提交和加锁，但不接受写入，而且 master 恢复后要先把位点同步回来，所以写入中断反而更长。DLedger 会选出新 master：故障检测需要 4 到 6 秒，旧任期的一轮投票必然失败，之后客户端刷新路由最长还要 30 秒。controller 模式在连接关闭后几毫秒内即可完成选举，只需等待路由刷新。配合 allAckInSyncStateSet，新 master 拥有全部消息，因此四种模式都不会丢失已确认的消息。本场景使用 5.3；在 5.4 和 5.5 上，master 被隔离时，即使开启该参数也可能丢消息，因此应改用 inSyncReplicas=2，并且只把 SEND_OK 当作成功。
teaches: [R01, R09, R15, R28]
seed: 3
duration: 90s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 20, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  classic: {model: rocketmq, version: "5.3", mode: classic, slaves: 2, broker: {slaveReadEnable: true}}
  acting-master: {like: classic, mode: acting-master}
  dledger: {like: classic, mode: dledger}
  controller: {like: classic, mode: controller, broker: {slaveReadEnable: true, allAckInSyncStateSet: true}}
faults:
  - {name: crash, at: 10s..14s, duration: 60s, action: kill, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, split_brain == 0s]
  classic:
    - check: elections == 0
      because: {en: "classic mode does not promote a slave", zh: "经典主从模式不会提升 slave"}
    - check: write_outage in 61s..80s  # it is down for 60 s, and a start takes more than 1 s
      because: {en: "writes stall until the same master is back", zh: "原 master 恢复之前无法写入"}
  acting-master:
    - check: elections == 0
      because: {en: "the slave acts for the master, but is not promoted", zh: "slave 只是代理 master，并没有被提升"}
    - check: write_outage in 61s..80s
      because: {en: "the group is not writable without its master", zh: "没有 master，该 broker 组就不可写"}
    - check: late_deliveries <= 20  # at most the messages of the last second were unread at the crash
      because: {en: "the slave serves consumers", zh: "slave 继续为消费者提供服务"}
  dledger:
    - check: elections >= 1
      because: {en: "a majority elects a new leader", zh: "多数派选出了新 leader"}
    - check: write_outage in 4.3s..40s
      because:
        en: "the outage covers failure detection, two rounds of voting and the route refresh"
        zh: "中断时间包括故障检测、两轮投票和路由刷新"
  controller:
    - check: elections == 1
      because:
        en: "the controllers elect a member of the SyncStateSet"
        zh: "controller 从 SyncStateSet 中选出新 master"
    - check: write_outage <= 31s
      because: {en: "clients only have to refresh their route", zh: "只需等待客户端刷新路由"}
