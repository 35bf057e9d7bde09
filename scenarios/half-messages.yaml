# yaml-language-server: $schema=./scenario.schema.json
name: half-messages
title:
  en: "Transactional messages when the slave, a producer or the master fails"
  zh: "事务消息：slave、生产者或 master 故障时会怎样"
lesson:
  en: >-
    A transactional message is first stored as a half message, which consumers cannot see. The application commits its
    local transaction and tells the broker, which then writes the message to its real topic. If the broker is not
    told, it checks back with any producer of the group once a minute, so a crashed producer delays its messages but
    loses none. A transaction proceeds only on SEND_OK, so a SYNC_MASTER without its slave blocks transactions, while
    normal messages are stored with a weaker status. RocketMQ 5.x records completed transactions only every 3 s, so a
    crash delivers the latest ones twice.
  zh: >-
    事务消息先以半消息的形式保存，对消费者不可见。应用提交本地事务后通知 broker，broker 再把消息写入真正的 topic。如果没有收到通知，broker 每分钟向同组的任一生产者回查，因此生产者宕机只会延迟消息，不会丢消息。事务只有在收到 SEND_OK 后才会继续，所以 SYNC_MASTER 失去 slave 时事务消息无法发送，而普通消息仍会保存，只是返回的状态不同。RocketMQ 5.x 每 3 秒才记录一次已完成的事务，宕机会导致最近的事务消息被投递两次。
teaches: [R11, R02, M03, R59]
seed: 1
duration: 100s
workload: {producersPerTopic: 4, producerRate: 20, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  plain: {model: rocketmq, version: "4.9", broker: {brokerRole: SYNC_MASTER}}
  transactions: {like: plain, producer: {sendMessageInTransaction: true}}
  undecided: {like: transactions, producer: {sendUnknownRate: 0.1}}
  plain-5.3: {model: rocketmq, version: "5.3"}
  transactions-5.3: {like: plain-5.3, producer: {sendMessageInTransaction: true}}
faults:
  - {name: no-slave, at: 10s..12s, duration: 20s, action: kill, selector: slave, systems: [plain, transactions]}
  - {name: producer, at: 40s..42s, action: kill, permanent: true, selector: producer-0, systems: [undecided]}
  - {name: crash, at: 40s..42s, duration: 2s, action: kill, selector: primary, systems: [plain-5.3, transactions-5.3]}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0, lost == 0]
  plain:
    - check: write_outage <= 5s
      because:
        en: "messages are still stored, with FLUSH_SLAVE_TIMEOUT or SLAVE_NOT_AVAILABLE"
        zh: "消息仍会保存，只是返回 FLUSH_SLAVE_TIMEOUT 或 SLAVE_NOT_AVAILABLE"
  transactions:
    - check: writes_stopped >= 20s
      because: {en: "any status other than SEND_OK rolls the transaction back", zh: "只要不是 SEND_OK，事务就会回滚"}
  undecided:
    - check: e2e_p99 in 30s..70s
      because:
        en: "one message in ten waits for the broker's check-back, including those of the crashed producer"
        zh: "十分之一的消息要等 broker 回查，其中包括已宕机生产者的消息"
  plain-5.3:
    - check: duplicates == 0
      because:
        en: "a master crash alone does not duplicate normal messages"
        zh: "master 宕机本身不会造成普通消息重复"
  transactions-5.3:
    - check: duplicates in 2..100
      because:
        en: "the record of the transactions completed in the last 3 s is lost"
        zh: "最后 3 秒内已完成事务的记录丢失了"
allowProblems: {undecided: [writes-unrecovered]}
