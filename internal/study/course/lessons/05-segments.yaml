title: {en: Segments and the sparse index, zh: 日志段与稀疏索引}
cards: [K20, K21, K114, K115, M80]
scenario: sparse-index
systems:
  - {name: kafka, label: {en: Kafka with one broker, zh: 单个 broker 的 Kafka}}
files: broker-1/disk0/kafka-logs/orders-0/*
offset: 3500
command: mqsim run sparse-index --systems kafka --data-dir disks && mqsim inspect disks/sparse-index/kafka/1/broker-1/disk0/kafka-logs/orders-0
opening: {show: log}

intro:
  en: >-
    A producer writes thousands of messages of 1 KiB to one partition, one at a time. Kafka stores what is sent together as a
    batch, so here each batch has one message. Afterwards we open the files that this run has written, and look for one offset
    as the broker would for a consumer.
  zh: 生产者向一个分区写入几千条 1 KiB 的消息，逐条发送。Kafka 把一起发送的消息存为一个批次，所以这里每个批次只有一条。写完之后，我们打开这次运行生成的文件，像 broker 响应消费者那样查找一个 offset。

question:
  en: How many batches does the broker look at to find offset 3,500?
  zh: 为了找到 offset 3,500，broker 要查看多少个批次？
choices:
  - {en: "One: the index lists every message", zh: 一个：索引记录了每条消息, if: kafka.lookup.scanned == 1}
  - {en: "A few: the index leads close to it", zh: 几个：索引只能定位到附近, if: 1 < kafka.lookup.scanned < 10}
  - {en: "Hundreds: it reads the file from the start", zh: 几百个：要从文件开头读起, if: kafka.lookup.scanned > 100}

stops:
  - at: {system: kafka, load: end}
    show: log
    en: >-
      A partition is a directory, and its log is cut into files called segments. The broker appends to the newest one, and starts
      another when that is full (segment.bytes: 1 MiB here, 1 GiB by default).
    zh: 分区是一个目录，其中的日志切分成多个文件，叫作日志段（segment）。broker 只向最新的段追加，写满就新建一个（segment.bytes 这里是 1 MiB，默认 1 GiB）。
  - at: {system: kafka, load: end}
    show: segments
    en: >-
      Step 1: find the segment. Each is named after its first offset, so take the last name that is not above
      {kafka.lookup.offset}. That is {kafka.lookup.base}.
    zh: 第一步，找日志段。每个段以它的第一个 offset 命名，所以取不大于 {kafka.lookup.offset} 的最后一个，也就是 {kafka.lookup.base}。
  - at: {system: kafka, load: end}
    show: index
    en: >-
      Step 2: search its .index file. The index is sparse, with {kafka.lookup.entries} entries for {kafka.lookup.messages}
      messages: about one for every 4 KiB. A binary search finds the last entry that is not above our offset:
      {kafka.lookup.entry-offset}, at byte {kafka.lookup.entry-position}.
    zh: 第二步，查这个段的 .index 文件。索引是稀疏的：{kafka.lookup.messages} 条消息只有 {kafka.lookup.entries} 个索引项，大约每 4 KiB 一项。二分查找得到不大于目标的最后一项：offset {kafka.lookup.entry-offset}，位于第 {kafka.lookup.entry-position} 字节。
  - at: {system: kafka, load: end}
    show: scan
    decides: true
    en: >-
      Step 3: read the .log file from that byte. Each batch's header gives its offsets and its length, and {kafka.lookup.scanned}
      headers are enough to reach {kafka.lookup.offset}.
    zh: 第三步，从这个位置顺序读 .log 文件。每个批次的头部记有 offset 范围和长度，读 {kafka.lookup.scanned} 个头部就找到了 {kafka.lookup.offset}。
  - at: {system: kafka, load: end}
    show: log
    cards: [K21, M80]
    en: >-
      And offset 0? It is gone: the log now starts at {kafka.log.start}. Retention deletes the oldest segments as whole files,
      whether or not they were read. Here it keeps at least 2 MiB (retention.bytes). By default there is no size limit,
      and messages are kept for seven days (retention.ms).
    zh: 那 offset 0 呢？已经删掉了，日志现在从 {kafka.log.start} 开始。保留策略会把最旧的段整个删除，不管有没有被消费过。这里至少保留 2 MiB（retention.bytes）；默认不限制大小，只按时间保留七天（retention.ms）。

figures:
  - {metric: lookup.scanned, en: Batches looked at, zh: 查看的批次数}
  - {metric: lookup.entries, en: Entries in the segment's index, zh: 该段的索引项数}
  - {metric: lookup.messages, en: Messages in the segment, zh: 该段的消息数}
verdict:
  en: >-
    The search looked at {kafka.lookup.scanned} batches. However long the log grows, the scan covers only the gap between two
    index entries.
  zh: 这次查找只看了 {kafka.lookup.scanned} 个批次。无论日志多长，需要扫描的都只是两个索引项之间的一小段。
holds:
  - 1 < kafka.lookup.scanned < 6
  - 3 * kafka.lookup.entries < kafka.lookup.messages < 5 * kafka.lookup.entries
  - kafka.log.start > 0 and kafka.log.segments > 1

try:
  text:
    en: Make the index sparser, with one entry for every 64 KiB (index.interval.bytes). What does the same search cost?
    zh: 让索引更稀疏，每 64 KiB 才记一项（index.interval.bytes）。同样的查找要付出多少代价？
  system: kafka
  set: [{key: topic.index.interval.bytes, value: 65536}]
  choices:
    - {en: The same few batches, zh: 还是只看几个批次, if: kafka.lookup.scanned < 10}
    - {en: Dozens of batches, zh: 要看几十个批次, if: 10 < kafka.lookup.scanned < 100}
    - {en: The whole segment, zh: 要扫描整个日志段, if: kafka.lookup.scanned > 100}
  stops:
    - at: {system: kafka, load: end}
      show: index
      en: >-
        The index now has {kafka.lookup.entries} entries for {kafka.lookup.messages} messages. The last one that is not above
        {kafka.lookup.offset} is {kafka.lookup.entry-offset}.
      zh: 现在 {kafka.lookup.messages} 条消息只有 {kafka.lookup.entries} 个索引项。不大于 {kafka.lookup.offset} 的最后一项是 {kafka.lookup.entry-offset}。
    - at: {system: kafka, load: end}
      show: scan
      en: From there, the broker reads {kafka.lookup.scanned} headers to reach {kafka.lookup.offset}.
      zh: 从那里开始，broker 要读 {kafka.lookup.scanned} 个批次头，才能到达 {kafka.lookup.offset}。
  figures:
    - {metric: lookup.scanned, en: Batches looked at, zh: 查看的批次数}
    - {metric: lookup.entries, en: Entries in the segment's index, zh: 该段的索引项数}
  verdict:
    en: >-
      The index shrinks to {kafka.lookup.entries} entries, and the scan grows to {kafka.lookup.scanned} batches. The setting
      trades memory for reading.
    zh: 索引缩小到 {kafka.lookup.entries} 项，扫描则增加到 {kafka.lookup.scanned} 个批次：省了内存，就要多读日志。
  holds: [kafka.lookup.entries < 20, kafka.lookup.scanned > 10]

interview:
  en: >-
    A partition is a directory of segments, each with a log, an offset index and a time index, named after its first offset. To
    find an offset, Kafka picks the segment by that name, does a binary search in its sparse index, and scans a few kilobytes of
    the log. Being sparse keeps the index small enough to map into memory. Retention deletes whole segments by age or size,
    regardless of consumers.
  zh: 分区是由多个日志段组成的目录，每个段包含日志、offset 索引和时间索引，以起始 offset 命名。查找时先按起始 offset 确定日志段，再在稀疏索引中二分查找，最后顺序扫描几 KB 日志。索引因为稀疏所以很小，可以映射到内存。保留策略按时间或大小整段删除，与是否消费过无关。

sources:
  - "Kafka: LogSegment.translateOffset, OffsetIndex.lookup, UnifiedLog.deleteOldSegments"
