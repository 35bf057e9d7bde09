title: {en: Why Kafka is fast, zh: Kafka 为什么快}
cards: [M07, M27, M43, K40, K89, K111]
scenario: batching-throughput
systems:
  - {name: no-batches, label: {en: One message at a time, zh: 逐条发送}}
  - {name: batch-16k, label: {en: Batches of 16 KiB, zh: 16 KiB 批量发送}}
files: broker-1/disk0/kafka-logs/t0-0/*.log
command: mqsim bench -q access send
views:
  - {name: single, system: no-batches, from: {load: steady}, messages: 3}
  - {name: batched, system: batch-16k, from: {load: steady}, messages: 3}

intro:
  en: >-
    Kafka writes every message to a file, and is fast all the same. There are four reasons. To see the first, a producer sends
    messages of 200 bytes as fast as it can: one at a time in one cluster, and in batches of up to 16 KiB in the other. The
    hardware is the same.
  zh: Kafka 把每条消息都写进文件，却依然很快，原因有四个。先看第一个：生产者全速发送 200 字节的消息，一个集群逐条发送，另一个按最大 16 KiB 的批次发送，两边硬件相同。

question:
  en: How much throughput do the batches bring?
  zh: 批量发送能把吞吐量提高多少？
choices:
  - {en: "Hardly any: the bytes are the same", zh: 几乎不变：字节数是一样的, if: batch-16k.throughput < 1.5 * no-batches.throughput}
  - {en: About twice as much, zh: 大约两倍, if: 1.5 * no-batches.throughput < batch-16k.throughput < 3 * no-batches.throughput}
  - {en: More than ten times as much, zh: 十倍以上, if: batch-16k.throughput > 10 * no-batches.throughput}

stops:
  - at: {view: single, step: ack, message: 1}
    highlight:
      - {request: produce, message: 1}
      - {request: replicate, host: broker-2, message: 1}
      - {request: fetch, from: broker-2, message: 1}
      - {request: ack}
    en: >-
      Sent alone, every message pays for a request and for a round trip to the followers. The hardware mostly waits, and the
      producer reaches {no-batches.throughput}.
    zh: 逐条发送时，每条消息都要单独发一次请求，再等一次到 follower 的往返。硬件大部分时间在空等，吞吐量只有{no-batches.throughput}。
  - at: {view: batched, step: ack}
    highlight: [{request: produce}, {request: replicate, host: broker-2}, {request: fetch, from: broker-2, message: 1}, {request: ack}]
    cards: [M43, K40, K89]
    en: >-
      Reason 1: batches. About {batch-16k.log.per-batch} messages share that cost, which gives {batch-16k.throughput}. The limit
      is now the leader's outbound link, only 5 MB/s here and {batch-16k.saturated.broker-1.network-out} busy.
    zh: 原因一：批量。大约 {batch-16k.log.per-batch} 条消息分摊这份开销，吞吐量达到{batch-16k.throughput}。瓶颈变成了 leader 的出口带宽：这里只有 5 MB/s，利用率已达 {batch-16k.saturated.broker-1.network-out}。
  - at: {system: batch-16k, load: end}
    show: batches
    en: >-
      Reason 2: sequential writes. These are the last batches in the leader's file. Each starts at the byte where the one before
      it ends, so the disk can write large blocks without seeking.
    zh: 原因二：顺序写。这是 leader 日志文件里的最后几个批次，每个都紧接着上一个的末尾，所以磁盘可以大块写入，不必来回寻道。
  - at: {system: batch-16k, load: end}
    show: cache
    en: >-
      Reason 3: the page cache. Kafka writes to the kernel's memory and does not wait for the disk (fsync): both clusters made
      just {batch-16k.fsyncs} such calls. Replicas protect the messages instead, unless all that are still in the ISR lose
      power. That may be a single broker.
    zh: 原因三：页缓存。写入只到内核的内存为止，Kafka 不等刷盘（fsync）。两个集群写入的消息数相差悬殊，fsync 却都只有 {batch-16k.fsyncs} 次。消息的安全靠副本来保证，但仍在 ISR 中的副本全部断电时还是可能丢失，而 ISR 可能只剩一个副本。
  - at: {system: batch-16k, load: end}
    show: copies
    en: >-
      Reason 4: zero copy. Consumers get batches as they are stored, so the broker can use sendfile: two copies instead of four.
      This is not simulated; "mqsim bench send" measures the CPU time that it saves on large chunks.
    zh: 原因四：零拷贝。批次怎么存就怎么发给消费者，所以 broker 可以用 sendfile：拷贝从四次减到两次。这一点没有模拟；mqsim bench send 可以实测它在大块传输时节省的 CPU 时间。

paths:
  - label: {en: "read and write: four copies", zh: read 加 write：四次拷贝}
    start: {en: disk, zh: 磁盘}
    copies:
      - {by: DMA, to: {en: page cache, zh: 页缓存}}
      - {by: CPU, to: {en: broker's buffer, zh: broker 缓冲区}, user: true}
      - {by: CPU, to: {en: socket buffer, zh: socket 缓冲区}}
      - {by: DMA, to: {en: network card, zh: 网卡}}
  - label: {en: "sendfile: two copies", zh: sendfile：两次拷贝}
    start: {en: disk, zh: 磁盘}
    copies:
      - {by: DMA, to: {en: page cache, zh: 页缓存}}
      - {by: DMA, to: {en: network card, zh: 网卡}}

figures:
  - {metric: throughput, en: Throughput, zh: 吞吐量}
  - {metric: log.per-batch, en: Messages per batch, zh: 每批消息数}
verdict:
  en: >-
    Batches raise the throughput from {no-batches.throughput} to {batch-16k.throughput}. For small messages, requests cost more
    than bytes.
  zh: 批量发送把吞吐量从{no-batches.throughput}提高到{batch-16k.throughput}。对小消息来说，开销主要在请求次数，而不在字节数。
holds:
  - batch-16k.throughput > 10 * no-batches.throughput
  - no-batches.log.per-batch == 1 and no-batches.busy_nic < 50
  - no-batches.fsyncs == batch-16k.fsyncs < batch-16k.log.batches

try:
  text:
    en: >-
      Keep the batches, but make the brokers wait for the disk after each one, with flush.messages=1. What was the page cache
      worth?
    zh: 保留批量发送，但设置 flush.messages=1，让 broker 每写一批都等待刷盘。页缓存的作用有多大？
  system: batch-16k
  set: [{key: topic.flush.messages, value: 1}]
  choices:
    - {en: "Little: the link is still the limit", zh: 作用不大，瓶颈仍是网络, if: batch-16k.busy_nic > 90}
    - {en: "Much: the link no longer fills up", zh: 作用很大，网络已经跑不满了, if: batch-16k.busy_nic < 70}
  stops:
    - at: {system: batch-16k, load: steady}
      en: >-
        Every batch now waits for the disk, on the leader and again on the followers. The busiest link is only {batch-16k.busy_nic}
        full.
      zh: 现在每个批次都要等待刷盘，leader 上等一次，follower 上再等一次。最忙的链路利用率也只有 {batch-16k.busy_nic}。
  figures:
    - {metric: throughput, en: Throughput, zh: 吞吐量}
    - {metric: fsyncs, en: fsync calls, zh: fsync 次数}
  verdict:
    en: The cluster now calls fsync {batch-16k.fsyncs} times, and the throughput falls to {batch-16k.throughput}.
    zh: 集群的 fsync 增加到 {batch-16k.fsyncs} 次，吞吐量降到{batch-16k.throughput}。
  holds: [batch-16k.fsyncs > batch-16k.log.batches, batch-16k.throughput < 4000]

interview:
  en: >-
    Kafka sends, stores and fetches messages in batches. It only appends, so disk access is sequential. It writes to the page
    cache and relies on replication instead of fsync, and consumers that keep up read from that cache too. It serves them with
    sendfile, which skips the two copies through user space, unless TLS is on. Partitions then spread all this over many
    brokers.
  zh: Kafka 的发送、存储和拉取都以批次为单位。日志只追加，所以磁盘是顺序访问。写入只到页缓存，可靠性靠副本而不是 fsync，跟得上的消费者也直接读页缓存。发送数据用 sendfile，省掉进出用户态的两次拷贝，不过开启 TLS 后就用不了。最后，分区把这些负载分散到多个 broker 上。

sources:
  - "Kafka: RecordAccumulator, UnifiedLog.append, FileRecords.writeTo, PlaintextTransportLayer.transferFrom"
