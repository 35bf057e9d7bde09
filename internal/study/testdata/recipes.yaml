# The settings that cards and lessons recommend against a fault. internal/study/README.md describes the format.

# What a user gets who sets nothing, where a scenario assumes something safer.
defaults:
  kafka: {topic: {replication.factor: 1}}
  rocketmq: {producer: {send: sync}}
  rabbitmq: {producer: {confirms: false, delivery_mode: 1}}

settings:
  acks=all: {en: 'acks=all', with: {producer: {acks: all}}, without: {producer: {acks: 1}}}
  three replicas: {en: 'three replicas|replication factor 3', zh: '副本数 3|3 ?个?副本|三个?副本', with: {topic: {replication.factor: 3}}}
  min.insync.replicas: {en: 'min.insync.replicas=2', with: {topic: {min.insync.replicas: 2}}}
  clean elections:
    en: 'unclean leader election off|no unclean election|off by default|only from the ISR'
    zh: '(关闭|禁止|禁用) unclean|默认关闭|只从 ISR'
    with: {topic: {unclean.leader.election.enable: false}}
    without: {topic: {unclean.leader.election.enable: true}}
  eligible leader replicas:
    en: 'Eligible leader replicas'
    zh: 'ELR'
    with: {broker: {eligible.leader.replicas.version: 1}}
    without: {broker: {eligible.leader.replicas.version: 0}}
  flush.messages: {en: 'flush.messages=1\b', with: {topic: {flush.messages: 1}}}
  racks: {en: 'broker.rack', without: {broker: {broker.rack: ""}}} # a scenario sets it to the broker's zone
  idempotence: {en: '[Ii]dempoten', zh: '幂等', with: {producer: {enable.idempotence: true}}, without: {producer: {enable.idempotence: false}}}
  one request in flight:
    en: 'max.in.flight.requests.per.connection to 1'
    zh: 'max.in.flight.requests.per.connection 设为 1'
    with: {producer: {max.in.flight.requests.per.connection: 1}}
  read_committed: {en: 'read_committed', with: {consumer: {isolation.level: read_committed}}}
  longer retention:
    en: 'retention longer than'
    zh: '保留时间[应要]长于'
    with: {topic: {retention.ms: 60000}}
    without: {topic: {retention.ms: 5000}}
  long poll interval:
    en: 'max.poll.interval.ms'
    with: {consumer: {max.poll.interval.ms: 30000}}
    without: {consumer: {max.poll.interval.ms: 2000}}
  acknowledge last:
    en: 'after (it has )?process'
    zh: '处理完|处理成功后|先处理后'
    with: {consumer: {ack: after}}
    without: {consumer: {ack: before}}

  SYNC_MASTER: {en: '\bSYNC_MASTER', with: {broker: {brokerRole: SYNC_MASTER}}}
  inSyncReplicas: {en: 'inSyncReplicas=2', with: {broker: {inSyncReplicas: 2}}}
  only SEND_OK: {en: SEND_OK} # its faults count the loss of messages with that status
  slaveReadEnable: {en: slaveReadEnable, with: {broker: {slaveReadEnable: true}}}
  SYNC_FLUSH: {en: '\bSYNC_FLUSH', with: {broker: {flushDiskType: SYNC_FLUSH}}}
  no transient pool: {en: 'transientStorePoolEnable', without: {broker: {transientStorePoolEnable: true}}}
  DLedger: {en: 'DLedger', with: {mode: dledger}}
  synchronous sends: {en: '\bsynchronous(ly| sends)', zh: '同步发送', with: {producer: {send: sync}}, without: {producer: {send: oneway}}}
  queue by key: {en: 'MessageQueueSelector', with: {producer: {keys: 8}}, without: {producer: {keys: 8}}} # order is checked per key
  orderly listener: {en: 'MessageListenerOrderly', with: {consumer: {orderly: true}}}
  ordered topic: {en: 'ordered topic|strict order', zh: '严格顺序|顺序 topic', with: {topic: {order: true}}}

  confirms: {en: '[Cc]onfirm', zh: '[Cc]onfirm|[^动]确认', with: {producer: {confirms: true}}}
  persistent: {en: 'persistent', zh: '持久化消息|消息.{0,6}持久化', with: {producer: {delivery_mode: 2}}}
  durable: {en: '[Dd]urable', zh: 'durable|持久化?.{0,3}队列|队列.{0,8}持久化', with: {queue: {durable: true}}} # 4.3 refuses a control without it
  quorum queue: {en: '[Qq]uorum queue', zh: '仲裁队列', with: {queue: {x-queue-type: quorum}}}
  five members: {en: 'five survive two', zh: '(5|五) ?个.{0,8}(2|两) ?个', with: {queue: {x-quorum-initial-group-size: 5}}}
  stream: {en: '[Ss]tream', with: {queue: {x-queue-type: stream}}}
  mandatory: {en: 'mandatory', with: {producer: {mandatory: true}}}
  alternate exchange: {en: 'alternate exchange', zh: '备[份用]交换机', with: {policy: {alternate-exchange: fallback}}}
  manual acknowledgements: {en: '[Mm]anual', zh: '手动', with: {consumer: {ack: after}}, without: {consumer: {ack: auto}}}
  single active consumer: {en: 'single.active.consumer', with: {queue: {x-single-active-consumer: true}}}
  reject-publish: {en: 'reject-publish', with: {queue: {x-overflow: reject-publish}}}
  dead letter exchange:
    en: 'dead.letter exchange'
    zh: '死信交换机'
    with: {queue: {x-dead-letter-exchange: "", x-dead-letter-routing-key: dead-0}}
  at-least-once dead-lettering: {en: 'at-least-once', with: {policy: {dead-letter-strategy: at-least-once}}}
  automatic synchronisation: {en: 'ha-sync-mode.{1,4}automatic', with: {policy: {ha-sync-mode: automatic}}}
  when-synced: {en: 'ha-promote-on-failure=when-synced', with: {policy: {ha-promote-on-failure: when-synced}}}
  pause_minority: {en: 'pause_minority', with: {broker: {cluster_partition_handling: pause_minority}}}

anchors:
  unread: &unread [{name: t, messageSize: 256B, producers: [{rate: 20}], consumers: [{start: drain}]}]
  large: &large [{name: t, messageSize: 8KiB, producers: [{rate: 20}], consumers: [{start: drain}]}]

faults:
  leader lost:
    harm: [lost]
    scenario:
      duration: 8s
      streams: *unread
      faults:
        - {at: 3s, duration: 2s, action: partition, selector: primary}
        - {at: 4s..4500ms, action: wipe, selector: primary, permanent: true}
  master lost:
    harm: [lost]
    scenario:
      duration: 10s
      streams: *unread
      faults:
        - {at: 3s, duration: 2s, action: partition, between: [broker-a-0, broker-a-1]}
        - {at: 4s..4500ms, action: wipe, selector: broker-a-0, permanent: true}
      operations: [{at: 6s, do: promote-slave, selector: broker-a-1, took: 1s}]
  leader lost after its followers:
    harm: [lost]
    scenario:
      duration: 22s
      streams: *unread
      faults:
        - {at: 2s, duration: 16s, action: partition, selector: broker-2+broker-3}
        - {at: 16s..17s, action: wipe, selector: broker-1, permanent: true}
  leader returns after its followers:
    harm: [lost]
    scenario:
      duration: 45s
      streams: *unread
      faults:
        - {at: 2s, duration: 16s, action: kill, selector: broker-2+broker-3}
        - {at: 16s..17s, duration: 25s, action: kill, selector: broker-1}
  last in-sync replica loses power:
    harm: [lost]
    scenario:
      duration: 35s
      streams: *unread
      faults:
        - {at: 3s, duration: 27s, action: partition, selector: broker-2+broker-3}
        - {at: 15s..16s, duration: 1s, action: power-loss, crash: all, selector: broker-1}
  leader isolated:
    harm: [lost]
    scenario:
      duration: 25s
      streams: *unread
      faults: [{at: 3s..4s, duration: 18s, action: partition, selector: primary}]
  master keeps only its clients:
    harm: [lost.SEND_OK]
    scenario:
      duration: 90s
      streams: [{name: t, messageSize: 1KiB, partitions: 2, producers: [{count: 6, rate: 24}], consumers: [{start: drain}]}]
      faults: [{at: 10s, duration: 50s, action: partition, selector: primary}]
  master stays down:
    harm: [waiting]
    scenario:
      duration: 50s
      streams: [{name: t, messageSize: 256B, producers: [{rate: [{from: 0s, rate: 20}, {from: 3s, rate: 0}]}], consumers: [{start: 8s, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]}]
      faults: [{at: 5s..6s, action: kill, selector: broker-a-0, permanent: true}]
  split brain:
    harm: [lost]
    scenario:
      duration: 100s
      streams: [{name: t, messageSize: 256B, home: n1, producers: [{rate: 5, at: n1, stay: true}], consumers: [{start: drain, at: n2}]}]
      faults: [{at: 3s..4s, duration: 90s, action: partition, selector: n1}]
      operations: [{at: 96s, do: restart, order: [n1]}]
  two nodes lost:
    harm: [lost]
    scenario:
      duration: 8s
      streams: *unread
      faults: [{at: 4s..5s, action: wipe, selector: n1+n2, permanent: true}]
  zone lost:
    harm: [lost]
    scenario:
      duration: 8s
      streams: [{name: t, partitions: 9, messageSize: 256B, producers: [{rate: 20, route: each}], consumers: [{start: drain}]}]
      faults: [{at: 4s..5s, action: wipe, selector: zone(a), permanent: true}]
  all lose power:
    harm: [lost]
    scenario:
      duration: 8s
      streams: *large
      faults: [{at: 4s..5s, duration: 1s, action: power-loss, crash: all, selector: brokers, mode: all}]
  leader loses power:
    harm: [lost]
    scenario:
      duration: 8s
      streams: *large
      faults: [{at: 4s..5s, duration: 1s, action: power-loss, crash: all, selector: primary}]
  leader crashes:
    harm: [lost]
    scenario:
      duration: 8s
      streams: [{name: t, messageSize: 256B, producers: [{rate: 100}], consumers: [{start: drain}]}]
      faults: [{at: 2s..3s, duration: 1s, action: kill, selector: primary}]
  all restart:
    harm: [lost]
    scenario:
      duration: 8s
      streams: [{name: t, messageSize: 8KiB, producers: [{rate: [{from: 0s, rate: 20}, {from: 3s, rate: 0}]}], consumers: [{start: drain}]}]
      faults: [{at: 4s..5s, duration: 1s, action: stop, selector: brokers, mode: all}]
  new mirror promoted:
    harm: [lost]
    scenario:
      duration: 30s
      streams: [{name: t, messageSize: 256B, home: n1, producers: [{rate: 10, at: n1}], consumers: [{start: drain}]}]
      faults:
        - {at: 3s, duration: 1s, action: kill, selector: n2}
        - {at: 22s..23s, duration: 3s, action: kill, selector: n1}
  producer loses connections:
    harm: [duplicates, reordered]
    scenario: &resets
      duration: 8s
      network: {latency: 5ms, jitter: 1ms}
      streams: [{name: t, messageSize: 256B, producers: [{count: 2, rate: 300}], consumers: [{}]}]
      faults: [{at: 1s..2s, duration: 20ms, every: 500ms, times: 12, action: reset, between: [producers, brokers], mode: all}]
  producer retries: {harm: [reordered], scenario: *resets}
  transaction is aborted and repeated:
    harm: [duplicates]
    scenario:
      duration: 20s
      streams: [{name: t, messageSize: 256B, producers: [{rate: 20, resend: unknown, transactional.id: app, transaction.timeout.ms: 2000, transaction-duration-ms: 1000}], consumers: [{}]}]
      faults: [{at: 3400ms..3700ms, duration: 14s, action: pause, selector: producer-0}]
  consumer crashes:
    harm: [lost, skipped]
    scenario:
      duration: 10s
      streams: [{name: t, messageSize: 256B, backlog: {messages: 200}, producers: [{rate: 10}], consumers: [{process: 40ms}]}]
      faults: [{at: 6s..7s, duration: 1s, action: client-crash, selector: consumer-0}]
  a poll takes 5 s to process:
    harm: [duplicates]
    scenario:
      duration: 20s
      streams: [{name: t, messageSize: 256B, backlog: {messages: 100}, producers: [{rate: 2}], consumers: [{process: 50ms}]}]
  consumer starts late:
    harm: [lost]
    scenario:
      duration: 20s
      streams: [{name: t, messageSize: 256B, topic: {segment.ms: 2000}, producers: [{rate: 10}], consumers: [{start: drain, auto.offset.reset: earliest}]}]
  one of two consumers crashes:
    harm: [reordered]
    scenario:
      duration: 10s
      streams: [{name: t, messageSize: 256B, backlog: {messages: 100}, producers: [{rate: 20}], consumers: [{process: 40ms, prefetch: 10}, {process: 10ms, prefetch: 10}]}]
      faults: [{at: 2s..3s, duration: 2s, action: client-crash, selector: consumer-0}]
  processing fails:
    harm: [reordered]
    scenario:
      duration: 6s
      streams: [{name: t, partitions: 4, messageSize: 256B, producers: [{rate: 20}], consumers: [{fail: 10%, consumeThreadMin: 20}]}]
  one of two masters crashes:
    note: keys moved to other queues # the metric counts only the order within a queue
    scenario:
      duration: 40s
      streams: [{name: t, partitions: 2, messageSize: 256B, producers: [{rate: 20}], consumers: [{start: 8s, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]}]
      faults: [{at: 4s..5s, duration: 32s, action: kill, selector: broker-a-0}]
  no binding matches:
    harm: [lost]
    scenario:
      duration: 3s
      streams:
        - {name: t, queue: {bindings: ["orders:eu"]}, producers: [{rate: 10, exchange: orders, routing_key: eu}, {rate: 10, exchange: orders, routing_key: us}], consumers: [{}]}
        - {name: rest, queue: {bindings: ["fallback:"]}, consumers: [{}]}
  queue overflows:
    harm: [lost]
    scenario:
      duration: 4s
      streams:
        - {name: t, queue: {x-max-length: 20}, producers: [{rate: 20}], consumers: [{start: drain}]}
        - {name: dead, consumers: [{}]}
  messages expire:
    harm: [lost]
    scenario:
      duration: 4s
      streams:
        - {name: t, queue: {x-message-ttl: 1000}, producers: [{rate: 20}], consumers: [{start: drain}]}
        - {name: dead, consumers: [{}]}
  dead-letter queue is down:
    harm: [lost]
    scenario:
      duration: 10s
      streams:
        - {name: t, home: n1, queue: {x-message-ttl: 500}, producers: [{rate: 20, at: n1}], consumers: [{start: drain, at: n1}]}
        - {name: dead, home: n3, queue: {x-queue-type: classic}, consumers: [{at: n1}]}
      faults: [{at: 3s..4s, duration: 3s, action: kill, selector: n3}]

recipes:
  # Kafka
  - broker: kafka
    texts: [M01 kafka, M59 kafka, M81 kafka, lesson-03 interview, lesson-13 interview]
    settings: [acks=all, three replicas, min.insync.replicas]
    survives: [leader lost, leader lost after its followers]
  - broker: kafka
    texts: [K98 answer, K109 answer]
    settings: [three replicas, min.insync.replicas]
    survives: [leader lost after its followers]
  - broker: kafka
    texts: [K02 answer, K03 answer, K102 answer, M06 kafka, lesson-12 interview]
    given: &replicated {topic: {replication.factor: 3}}
    settings: [acks=all, min.insync.replicas]
    survives: [leader lost after its followers, leader isolated]
  - broker: kafka
    texts: [K05 answer, K13 answer, K55 answer, K103 answer]
    given: *replicated
    settings: [acks=all]
    survives: [leader lost, leader isolated]
  - broker: kafka
    texts: [M01 kafka, K07 answer, K102 answer, lesson-04 interview, lesson-13 interview]
    given: *replicated
    settings: [clean elections]
    survives: [leader returns after its followers]
  - broker: kafka
    texts: [K03 answer]
    given: *replicated
    settings: [eligible leader replicas, min.insync.replicas]
    survives: [last in-sync replica loses power]
  - broker: kafka
    texts: [M01 kafka, M05 kafka]
    given: *replicated
    settings: [flush.messages]
    survives: [all lose power]
  - broker: kafka
    texts: [M29 What is a stretch cluster]
    given: &zoned
      <<: *replicated
      brokers: 5
      zones: {a: [broker-1, broker-2, broker-3, controller-1], b: [broker-4, controller-2], c: [broker-5, controller-3]}
    settings: [racks, acks=all, min.insync.replicas]
    survives: [zone lost]
  - broker: kafka
    texts: [K109 answer, K109 What is rack awareness, M29 kafka]
    given: *zoned
    settings: [racks]
    survives: [zone lost]
  - broker: kafka
    texts: [K10 answer, K11 answer, K55 answer, K87 answer, M03 kafka, M04 kafka, lesson-14 interview, lesson-15 interview]
    given: *replicated
    settings: [idempotence]
    survives: [producer loses connections]
  - broker: kafka
    texts: [K11 answer]
    given: {<<: *replicated, producer: {enable.idempotence: false}}
    settings: [one request in flight]
    survives: [producer retries]
  - broker: kafka
    texts: [K31 answer, K31 How do read_committed, K32 answer, M16 Which guarantee does Kafka give, lesson-16 interview]
    settings: [read_committed]
    survives: [transaction is aborted and repeated]
  - broker: kafka
    texts: [K21 answer, M80 answer]
    given: {broker: {log.retention.check.interval.ms: 1000}}
    settings: [longer retention]
    survives: [consumer starts late]
  - broker: kafka
    texts: [M01 kafka, K92 answer, K102 answer, lesson-13 interview]
    settings: [acknowledge last]
    survives: [consumer crashes]
  - broker: kafka
    texts: [K15 practice, K56 answer, K91 answer]
    settings: [long poll interval]
    survives: [a poll takes 5 s to process]

  # RocketMQ
  - broker: rocketmq
    texts: [M01 rocketmq, M81 rocketmq]
    settings: [synchronous sends, SYNC_MASTER, inSyncReplicas, SYNC_FLUSH]
    survives: [master lost, leader loses power, all lose power]
  - broker: rocketmq
    texts: [R04 answer, M59 rocketmq, R01 What happens when a broker goes down, M02 How does RocketMQ tolerate faults]
    settings: [SYNC_MASTER, inSyncReplicas, SYNC_FLUSH]
    survives: [master lost, leader loses power]
  - broker: rocketmq
    texts: [R02 answer, R04 answer, R28 answer, M29 rocketmq, lesson-12 try, lesson-12 interview]
    settings: [SYNC_MASTER, inSyncReplicas]
    survives: [master lost]
  - broker: rocketmq
    texts: [R03 answer, M05 rocketmq]
    settings: [SYNC_FLUSH]
    survives: [all lose power]
  - broker: rocketmq
    texts: [R03 answer]
    settings: [no transient pool]
    survives: [leader crashes]
  - broker: rocketmq
    texts: [R09 answer, M06 rocketmq, lesson-08 interview]
    given: {mode: controller} # the control fails over too
    settings: [DLedger]
    survives: [leader lost, leader isolated]
  - broker: rocketmq
    texts: [R09 answer, lesson-08 interview]
    given: {mode: controller, slaves: 1}
    settings: [inSyncReplicas, only SEND_OK]
    survives: [leader lost, leader isolated, master keeps only its clients]
  - broker: rocketmq
    texts: [R01 answer, lesson-07 interview]
    settings: [slaveReadEnable]
    survives: [master stays down]
  - broker: rocketmq
    texts: [M04 rocketmq, R24 answer, lesson-15 interview]
    settings: [queue by key, orderly listener]
    survives: [processing fails]
  - broker: rocketmq
    texts: [M04 rocketmq, R08 answer, R24 What are the limits of ordered messages, lesson-15 interview]
    given: {brokerGroups: 2, slaves: 0, producer: {keys: 8}, consumer: {orderly: true}}
    settings: [ordered topic]
    survives: [one of two masters crashes]
  - broker: rocketmq
    texts: [M01 rocketmq]
    settings: [acknowledge last]
    survives: [consumer crashes]

  # RabbitMQ
  - broker: rabbitmq
    texts:
      - M01 rabbitmq
      - M05 rabbitmq
      - M59 rabbitmq
      - M81 rabbitmq
      - B06 answer
      - B06 Does persistence guarantee
      - B09 answer
      - B10 answer
      - B60 answer
      - lesson-11 interview
      - lesson-12 interview
    settings: [quorum queue, confirms]
    survives: [leader lost, all lose power]
  - broker: rabbitmq
    texts: [lesson-09 interview]
    given: {producer: {confirms: true}}
    settings: [quorum queue]
    survives: [leader lost]
  - broker: rabbitmq
    texts: [B09 answer, B10 How many members]
    given: {nodes: 5, queue: {x-queue-type: quorum}, producer: {confirms: true}}
    settings: [five members]
    survives: [two nodes lost]
  - broker: rabbitmq
    texts: [B28 answer, B53 answer]
    given: {producer: {confirms: true}, consumer: {prefetch: 100}}
    settings: [stream]
    survives: [leader lost]
  - broker: rabbitmq
    texts: [M01 rabbitmq, M59 rabbitmq, B06 answer, B58 answer, B57 How does a work queue keep a task, lesson-09 try]
    settings: [durable, persistent]
    survives: [all restart]
  - broker: rabbitmq
    texts: [B06 answer]
    settings: [durable, persistent, confirms]
    survives: [leader crashes]
  - broker: rabbitmq
    texts: [M01 rabbitmq, B24 answer]
    given: &exchanges {exchanges: ["orders:direct", "fallback:fanout"]}
    settings: [confirms, mandatory]
    survives: [no binding matches]
  - broker: rabbitmq
    texts: [B24 What is the blackhole problem, B55 Who should declare a queue, lesson-17 interview]
    given: {<<: *exchanges, producer: {confirms: true}}
    settings: [mandatory]
    survives: [no binding matches]
  - broker: rabbitmq
    texts: [B24 answer, B24 What is the blackhole problem, B55 Who should declare a queue, lesson-17 interview]
    given: *exchanges
    settings: [alternate exchange]
    survives: [no binding matches]
  - broker: rabbitmq
    texts: [M01 rabbitmq, M16 rabbitmq, M81 rabbitmq, B19 answer, B57 How does a work queue keep a task]
    settings: [manual acknowledgements]
    survives: [consumer crashes]
  - broker: rabbitmq
    texts: [M04 rabbitmq, B64 answer, B64 What is a single active consumer]
    settings: [single active consumer]
    survives: [one of two consumers crashes]
  - broker: rabbitmq
    texts: [B25 answer]
    given: &confirmed {producer: {confirms: true, delivery_mode: 2}} # only then is there a nack
    settings: [reject-publish]
    survives: [queue overflows]
  - broker: rabbitmq
    texts: [M31 rabbitmq, B11 answer, lesson-17 interview]
    settings: [dead letter exchange]
    survives: [queue overflows, messages expire]
  - broker: rabbitmq
    texts: [B11 answer]
    given: *confirmed
    settings: [quorum queue, dead letter exchange, at-least-once dead-lettering, reject-publish]
    survives: [dead-letter queue is down]
  - broker: rabbitmq
    before: "4.0"
    texts: [B02 answer]
    given: &mirrored {<<: *confirmed, nodes: 2, policy: {ha-mode: all}}
    settings: [automatic synchronisation]
    survives: [new mirror promoted]
  - broker: rabbitmq
    before: "4.0"
    texts: [B03 answer]
    given: *mirrored
    settings: [when-synced]
    survives: [new mirror promoted]
  - broker: rabbitmq
    before: "4.0"
    texts: [B07 answer, lesson-11 interview]
    given: {<<: *mirrored, nodes: 3}
    settings: [pause_minority]
    survives: [split brain]

# Settings that an answer may name without a recipe. One that can decide whether messages are lost is exempt only in the listed texts.
exempt:
  - why: They tune throughput, latency or memory, and no answer says that they prevent a harm.
    settings: [batch.size, buffer.memory, client.rack, compressMsgBodyOverHowmuch, compression.type, consumeMessageBatchMaxSize, consumeThreadMin,
      fetch.max.bytes, fetch.max.wait.ms, fetch.min.bytes, linger.ms, max.partition.fetch.bytes, max.poll.records, num.io.threads, num.network.threads,
      num.recovery.threads.per.data.dir, num.replica.fetchers, pullBatchSize, pullInterval, pullThresholdForQueue, queue_leader_locator, receive.buffer.bytes,
      replica.selector.class, sendMessageThreadPoolNums, socket.send.buffer.bytes, warmMapedFileEnable, x-queue-mode]
  - why: They are limits and timers. The answers say what happens when one is reached.
    settings: [channel_max, consumer_timeout, delivery-limit, delivery.timeout.ms, disk_free_limit, disk_free_limit.absolute, heartbeat.interval.ms,
      max.block.ms, max.message.bytes, max.poll.interval.ms, max.request.size, maxMessageSize, maxReconsumeTimes, max_message_size, message.max.bytes,
      replica.fetch.max.bytes, replica.lag.time.max.ms, request.timeout.ms, retry.backoff.ms, sendMsgTimeout, session.timeout.ms,
      suspendCurrentQueueTimeMillis, transactionCheckInterval, transactionCheckMax, transactionTimeOut, vm_memory_high_watermark,
      vm_memory_high_watermark.relative, waitTimeMillsInSendQueue, x-max-length, x-max-length-bytes]
  - why: They say how data is laid out, and when it is deleted on purpose.
    settings: [auto-delete, cleanup.policy, delete.retention.ms, deleteWhen, fileReservedTime, index.interval.bytes, log.retention.bytes, log.retention.hours,
      mappedFileSizeCommitLog, offsets.retention.minutes, retention.bytes, retention.ms, segment.bytes, segment.index.bytes, segment.ms, x-expires,
      x-message-ttl]
  - why: They choose a feature, which the answers describe.
    settings: [CONSUME_FROM_TIMESTAMP, CreateTime, LogAppendTime, auto.create.topics.enable, auto.leader.rebalance.enable, auto.offset.reset,
      autoCreateTopicEnable, client.id, consumeFromWhere, messageDelayLevel, messageModel, partition.assignment.strategy, sendMessageInTransaction,
      x-max-priority, x-priority, x-stream-offset]
  - why: They make a stall or a failed send rarer. A recipe can only show a harm that is prevented altogether.
    settings: [group.instance.id, retryAnotherBrokerWhenNotStoreOK, retryTimesWhenSendAsyncFailed, retryTimesWhenSendFailed, sendLatencyFaultEnable,
      sendMsgMaxTimeoutPerRequest]
  - why: They are the less safe choices, which the answers set against a remedy.
    settings: [ASYNC_FLUSH, ASYNC_MASTER, autoheal, drop-head, flush.ms, read_uncommitted]
  - why: It is an ordinary word here, and not the setting.
    settings: [acks, at-least-once]
    texts: [B58 What do Ready, B62 answer, M01 answer, M15 answer, M16 Can RabbitMQ deliver, M34 answer, lesson-13 interview]
  - why: The text lists the settings that matter, and recommends no value.
    settings: [acks, broker.rack, brokerRole, default.replication.factor, enable.auto.commit, enable.idempotence, flushDiskType, inSyncReplicas,
      min.insync.replicas, unclean.leader.election.enable]
    texts: [K100 answer, K109 How do you provision, M34 kafka, M47 kafka, R48 answer, R62 answer]
  - why: The text says what a write waits for, or when it fails.
    settings: [SYNC_MASTER, acks, brokerRole, flush.messages, inSyncReplicas, min.insync.replicas]
    texts: [K01 answer, K01 What happens when the ISR shrinks, K02 When is a message committed, K04 answer, K04 What is min.insync.replicas,
      K05 What happens when a follower fails, K06 answer, K12 answer, K14 answer, K26 answer, K34 How does a higher, K46 answer, K58 answer,
      K60 What is a producer, K111 answer, M05 When does Kafka flush, M16 Which guarantee does Kafka give, R13 answer, R54 answer]
  - why: The text warns of what the setting loses or costs.
    settings: [acks, pause_minority, transientStorePoolEnable, unclean.leader.election.enable]
    texts: [B08 answer, K07 What happens when a partition's leader fails, M01 Can Kafka lose messages, M05 kafka, R47 answer]
  - why: The text says what a consumer reads and commits, and from which broker.
    settings: [enable.auto.commit, read_committed, slaveReadEnable]
    texts: [K08 Up to which message, K29 answer, K31 What is a hanging transaction, K50 answer, K59 What do you check, R14 answer, R14 Do consumers read,
      R58 answer]
  - why: The text names them against slow reads and writes, not against a fault.
    settings: [slaveReadEnable, transientStorePoolEnable]
    texts: [R48 answer]
  - why: The text explains how a feature is declared or works, and names no fault that it survives.
    settings: [broker.rack, default.replication.factor, delivery_mode, ha-mode, ha-params, ha-sync-mode, mandatory, reject-publish-dlx, transactional.id,
      x-dead-letter-exchange, x-dead-letter-routing-key, x-queue-type]
    texts: [B01 answer, B05 How do the confirm, B10 How do you declare, B10 How do you migrate, B21 Which arguments, B24 How do the mandatory, B25 answer,
      B35 answer, B61 answer, K31 answer, K31 What is zombie fencing, K45 answer, K45 What happens when a producer]
