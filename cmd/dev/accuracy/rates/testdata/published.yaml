# Published throughput in messages/s. The figures belong to the credited sources; the scenarios, the marks and the choice of
# pairs are model-labelled. A figure is its source's scenario, changed by `set` as by --set. See figure_test.go for the other keys.

- name: sizing
  credit: Jack Vanlightly, RabbitMQ cluster sizing case study (2020), gp2 volumes
  url: https://www.rabbitmq.com/blog/2020/06/21/cluster-sizing-case-study-quorum-queues-part-1
  setup: RabbitMQ 3.8, 100 queues, 1 KiB; nodes x vCPUs
  assumed: no processing time; 100 in flight per publisher in place of a rate limit (the source offered at most 70,000/s)
  scenario: |
    duration: 1200ms
    warmup: 600ms
    hardware: nvme
    cpu: {cores: 16, memory: 32GB}
    disk: {bandwidth: 250MiB, fsync: 2ms}
    network: {bandwidth: 5Gbit}
    systems: {rabbitmq: {version: "3.8", nodes: 3}}
    streams: [{name: q, messageSize: 1KiB, producers: [{count: 2, rate: max, maxInFlight: 100}], consumers: [{count: 2, prefetch: 1000}]}]
  figures:
    - {name: quorum-3x16, rate: 36000, queues: 100, set: [&quorum rabbitmq.queue.x-queue-type=quorum], against: mirrored-3x16}
    - {name: quorum-3x36, rate: 37000, queues: 100, set: [*quorum, cpu.cores=36], against: quorum-3x16}
    - {name: quorum-5x8, rate: 42000, queues: 100, set: [*quorum, rabbitmq.nodes=5, cpu.cores=8]}
    - {name: quorum-7x16, rate: 67000, queues: 100, set: [*quorum, rabbitmq.nodes=7], against: quorum-3x16}
    - {name: quorum-9x8, rate: 66000, queues: 100, set: [*quorum, rabbitmq.nodes=9, cpu.cores=8], against: quorum-5x8}
    - {name: mirrored-3x16, rate: 25000, queues: 100, set: [&mirrored rabbitmq.policy.ha-mode=exactly, &two rabbitmq.policy.ha-params=2]}
    - {name: mirrored-3x36, rate: 35000, queues: 100, set: [*mirrored, *two, cpu.cores=36], against: mirrored-3x16}
    - {name: mirrored-9x8, rate: 65000, queues: 100, set: [*mirrored, *two, rabbitmq.nodes=9, cpu.cores=8], against: mirrored-3x16}

- name: disks
  credit: Jack Vanlightly, Quorum queues and why disks matter (2020)
  url: https://www.rabbitmq.com/blog/2020/04/21/quorum-queues-and-why-disks-matter
  setup: RabbitMQ 3.8, 3 nodes, one queue, 1 KiB, io1 volume
  assumed: 1,000 in flight and prefetched; the fsync time that the sizing study reports for io1
  scenario: &one-queue |
    duration: 1500ms
    warmup: 500ms
    hardware: nvme
    cpu: {cores: 16}
    disk: {bandwidth: 250MB, fsync: 500us}
    network: {bandwidth: 5Gbit}
    systems: {rabbitmq: {version: "3.8"}}
    streams: [{name: q, messageSize: 1KiB, producers: [{rate: max, maxInFlight: 1000}], consumers: [{prefetch: 1000}]}]
  figures:
    - {name: quorum, rate: 19000, set: [*quorum], quick: true, thread: quorum queue}

- name: amqp
  credit: RabbitMQ team, AMQP 1.0 benchmarks (2024), the runs with AMQP 0.9.1
  url: https://www.rabbitmq.com/blog/2024/08/21/amqp-benchmarks
  setup: RabbitMQ 4.0, one queue on an Intel NUC 11 with 3 schedulers, 12 B, 192 or 3,000 in flight
  assumed: 32 B; single acknowledgements; no speed factor for the desktop processor
  scenario: |
    duration: 1s
    warmup: 400ms
    hardware: nvme
    cpu: {cores: 3}
    disk: {fsync: 5900us}
    network: {latency: 20us}
    systems: {rabbitmq: {version: "4.0", nodes: 1}}
    streams: [{name: q, messageSize: 32B, producers: [{rate: max, maxInFlight: 192}], consumers: [{prefetch: 5000}]}]
  figures:
    - {name: classic, rate: 88534, set: ["streams[0].consumers[0].prefetch=200"], quick: true}
    - {name: quorum, rate: 9931, set: [*quorum], against: classic, quick: true}
    - {name: stream, rate: 88912, set: [rabbitmq.queue.x-queue-type=stream], against: classic}
    - {name: quorum-3000, rate: 70067, set: [*quorum, "streams[0].producers[0].maxInFlight=3000"], against: quorum,
       weak: the source raised the internal flow control limits}

- name: linkedin
  credit: Jay Kreps, Benchmarking Apache Kafka (2014), read in a summary and a translation
  url: https://www.besthub.dev/articles/kafka-benchmark-producer-and-consumer-throughput-replication-message-size-and-latency-analysis-c432e2c91271
  setup: Kafka 0.8.1, 3 brokers, 1 Gbit, 100 B
  assumed: version 0.8.2; 113 B, because the source reports 22 B of overhead per record and the simulated format has 9
  scenario: |
    duration: 2200ms
    warmup: 1500ms
    hardware: hdd
    cpu: {cores: 6, memory: 32GB}
    disk: {bandwidth: 137MB}
    systems:
      kafka: {version: "0.8.2", disks: 6, topic: {replication.factor: 3}, producer: {acks: 1, batch.size: 8196, buffer.memory: 67108864}}
    streams: [{name: t, messageSize: 113B, partitions: 6, producers: [{rate: max, maxInFlight: 50000}], consumers: [{start: drain}]}]
  figures:
    - {name: one-replica, rate: 821557, bandwidth: true, set: [kafka.topic.replication.factor=1]}
    - {name: acks-1, rate: 786980, bandwidth: true, against: one-replica}
    - {name: acks-all, rate: 421823, set: [kafka.producer.acks=all, kafka.producer.batch.size=64000], against: acks-1}
    - {name: with-consumer, rate: 795064, bandwidth: true, set: ["streams[0].consumers=[{count: 1}]"], against: acks-1}
    - {name: 3-producers, rate: 2024032, bandwidth: true, set: ["streams[0].producers[0].count=3"], against: acks-1,
       weak: the rate exceeds what the links can replicate}

- name: confluent
  credit: Confluent, OpenMessaging Benchmark results (2020)
  url: https://github.com/confluentinc/openmessaging-benchmark
  setup: Kafka 2.6, 3 x i3en.2xlarge, 100 partitions, 1 KiB, acks=all
  assumed: two disks of 327 MB/s; links at their burst rate
  scenario: |
    duration: 2s
    warmup: 1s
    hardware: nvme
    cpu: {cores: 8, memory: 64GB}
    disk: {bandwidth: 327MB}
    systems:
      kafka:
        version: "2.6"
        disks: 2
        broker: {num.replica.fetchers: 8, message.max.bytes: 10485760, replica.fetch.max.bytes: 10485760}
        topic: {min.insync.replicas: 2}
        producer: {acks: all, linger.ms: 10, batch.size: 1048576}
    streams: [{name: t, messageSize: 1KiB, partitions: 100, producers: [{count: 4, rate: max, maxInFlight: 30000}], consumers: [{count: 4}]}]
  figures:
    - {name: default, rate: 618991, bandwidth: true, scale: 10}
    - {name: fsync, rate: 590550, bandwidth: true, set: [kafka.topic.flush.messages=1], against: default}

- name: rocketmq-1515
  credit: shenhui0509, a report to Apache RocketMQ (2019)
  url: https://github.com/apache/rocketmq/issues/1515
  setup: master and slave, 48 cores, PCIe SSD
  assumed: version 4.5 by the date; 200 threads (rate x latency); 128 B
  scenario: &rocketmq |
    duration: 1s
    warmup: 400ms
    hardware: nvme
    cpu: {cores: 48}
    systems: {rocketmq: {version: "4.5", mode: classic, broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}}}
    streams: [{name: t, messageSize: 128B, partitions: 8, producers: [{rate: max, maxInFlight: 200, send: sync}], consumers: [{start: drain}]}]
  figures:
    - {name: async, rate: 108000, set: [rocketmq.broker.brokerRole=ASYNC_MASTER], quick: true, thread: Netty selector}
    - {name: sync, rate: 10600, against: async, quick: true}

- name: gp3
  credit: Atom-oh, Kafka on EKS benchmark (2026)
  url: https://github.com/Atom-oh/kubernetes-docs/blob/015d462c2e07dc3068f4fefb49ddceb3d916121e/en/data-on-eks/kafka/09-kafka-benchmark.md
  setup: Kafka 4.3, 3 x m5.xlarge, 125 MiB/s volumes, 1,008 B; single runs of 28 to 81 s
  assumed: version 4.0; links at their burst rate
  scenario: |
    duration: 2s
    warmup: 1s
    cpu: {cores: 4, memory: 12GiB}
    disk: {bandwidth: 125MiB}
    systems:
      kafka:
        version: "4.0"
        broker: {num.replica.fetchers: 2}
        topic: {replication.factor: 3, min.insync.replicas: 2}
        producer: {acks: all, linger.ms: 5, batch.size: 65536, buffer.memory: 67108864}
    streams: [{name: t, messageSize: 1008B, partitions: 6, producers: [{rate: max, maxInFlight: 60000}], consumers: [{start: drain}]}]
  figures:
    - {name: acks-all, rate: 140164, bandwidth: true, scale: 10, quick: true}
    - {name: 2-producers, rate: 135054, bandwidth: true, scale: 10, set: ["streams[0].producers[0].count=2"], against: acks-all}
    - {name: large-batches, rate: 154349, bandwidth: true, scale: 10, set: [kafka.producer.batch.size=262144, kafka.producer.linger.ms=10]}
    - {name: one-replica, rate: 351407, bandwidth: true, scale: 10, against: acks-all,
       set: [kafka.producer.acks=1, kafka.topic.replication.factor=1, kafka.topic.min.insync.replicas=1]}
    - {name: acks-1, rate: 248221, bandwidth: true, scale: 10, set: [kafka.producer.acks=1], against: acks-all,
       weak: the rate is twice what the disks can replicate}

- name: nvme
  credit: Jack Vanlightly, Kafka vs Redpanda performance, part 5 (2023)
  url: https://jack-vanlightly.com/analyses/2023/5/15/kafka-vs-redpanda-performance-part-5-reaching-the-limits-of-the-nvme-drive
  setup: Kafka on i3en.6xlarge, two disks of 1 GB/s, 10 producers and consumers; 1,900 MB/s
  assumed: version 3.9, 3 brokers and replicas, 288 partitions, 1 KiB, batches of 128 KiB
  scenario: |
    duration: 3s
    warmup: 1500ms
    hardware: nvme
    cpu: {cores: 24, memory: 192GiB}
    disk: {bandwidth: 1GB}
    systems: {kafka: {coordination: kraft, disks: 2, producer: {acks: 1, linger.ms: 1, batch.size: 131072}}}
    streams: [{name: t, messageSize: 1KiB, partitions: 288, producers: [{count: 10, rate: max, maxInFlight: 30000}], consumers: [{count: 10}]}]
  figures:
    - {name: acks-1, rate: 1855000, bandwidth: true, scale: 30}

- name: in-flight
  credit: Jack Vanlightly, Quorum queues and flow control, single queue benchmarks (2020), read from its graphs
  url: https://www.rabbitmq.com/blog/2020/05/14/quorum-queues-and-flow-control-single-queue-benchmarks
  setup: RabbitMQ 3.8, 3 x c5.4xlarge, one queue, 1 KiB; 1, 20 or 1,000 in flight
  assumed: the fsync time that the sizing study reports for io1
  scenario: *one-queue
  figures:
    - {name: quorum-1, rate: 1400, set: [*quorum, &one "streams[0].producers[0].maxInFlight=1"]}
    - {name: quorum-20, rate: 11800, set: [*quorum, &twenty "streams[0].producers[0].maxInFlight=20"], against: quorum-1}
    - {name: quorum-1000, rate: 26500, set: [*quorum], against: quorum-20}
    - {name: mirrored-1, rate: 700, set: [*mirrored, *two, *one], against: quorum-1}
    - {name: mirrored-20, rate: 5200, set: [*mirrored, *two, *twenty], against: mirrored-1}
    - {name: mirrored-1000, rate: 11700, set: [*mirrored, *two], against: quorum-1000, quick: true}

- name: rabbitmq-3.10
  credit: RabbitMQ team, RabbitMQ 3.10 performance improvements (2022), read from its graph and text
  url: https://www.rabbitmq.com/blog/2022/05/16/rabbitmq-3.10-performance-improvements
  setup: nodes of 8 vCPUs, one queue, two publishers and consumers, 1,000 B; `fill` has tiny messages and no consumer
  assumed: the cloud-ssd profile; single acknowledgements; default credit flow, which the source switched off
  scenario: |
    duration: 2s
    warmup: 1s
    cpu: {cores: 8, memory: 16GiB}
    systems: {rabbitmq: {version: "3.10"}}
    streams: [{name: q, messageSize: 1000B, producers: [{count: 2, at: n1, rate: max, maxInFlight: 3000}], consumers: [{count: 2, at: n1, prefetch: 3000}]}]
  figures:
    - {name: quorum, rate: 32000, set: [*quorum], against: mirrored}
    - {name: quorum-1-node, rate: 34000, set: [*quorum, rabbitmq.nodes=1]}
    - {name: classic, rate: 10500, set: [rabbitmq.nodes=1], against: quorum-1-node}
    - {name: mirrored, rate: 6200, set: [rabbitmq.policy.ha-mode=all], against: classic}
    - {name: fill, rate: 55000, set: [*quorum, "streams[0].messageSize=32B", "streams[0].consumers=[{start: drain}]"]}

- name: confluent-rabbitmq
  credit: Confluent, OpenMessaging Benchmark results (2020)
  url: https://github.com/confluentinc/openmessaging-benchmark
  setup: RabbitMQ 3.8, 3 x i3en.2xlarge, 1 KiB
  assumed: persistence, replicas and the number of queues as in the repository's files
  scenario: |
    duration: 2s
    warmup: 1s
    hardware: nvme
    cpu: {cores: 8, memory: 64GB}
    disk: {bandwidth: 327MB}
    systems: {rabbitmq: {version: "3.8"}}
    streams: [{name: q, messageSize: 1KiB, producers: [{rate: max, maxInFlight: 1000}], consumers: [{ack: auto}]}]
  figures:
    - {name: classic, rate: 109839, queues: 16, weak: &files the published run may have used other files}
    - {name: mirrored, rate: 38287, queues: 24, set: [*mirrored, *two], against: classic, weak: *files}

- name: rocketmq-1154
  credit: davidpdw, a report to Apache RocketMQ (2019)
  url: https://github.com/apache/rocketmq/issues/1154
  setup: RocketMQ 4.3, synchronous master and slave, 40 cores, 256 client threads; 1 or 64 send threads
  assumed: version 4.5; 128 B; the nvme profile
  scenario: *rocketmq
  figures:
    - {name: 1-thread, rate: 9000, set: [cpu.cores=40, &clients "streams[0].producers[0].maxInFlight=256"]}
    - {name: 64-threads, rate: 40000, set: [cpu.cores=40, *clients, rocketmq.broker.sendMessageThreadPoolNums=64], against: 1-thread}

- name: rocketmq-2278
  credit: a report to Apache RocketMQ (2020)
  url: https://github.com/apache/rocketmq/issues/2278
  setup: 16 cores; synchronous replication and flush, or DLedger
  assumed: version 4.7 by the date; 200 threads; 128 B; the nvme profile; 16 send threads with DLedger
  scenario: *rocketmq
  figures:
    - {name: sync, rate: 100000, set: [cpu.cores=16, rocketmq.version=4.7, rocketmq.broker.flushDiskType=SYNC_FLUSH],
       weak: &unstated most of the setup is not stated}
    - {name: dledger, rate: 13000, against: sync, weak: *unstated,
       set: [cpu.cores=16, rocketmq.version=4.7, rocketmq.mode=dledger, rocketmq.broker.sendMessageThreadPoolNums=16]}

- name: rocketmq-3664
  credit: a report to Apache RocketMQ
  url: https://github.com/apache/rocketmq/issues/3664
  setup: RocketMQ 4.9.1, 10 KiB; a synchronous slave nearby, or 2 ms of round trip away
  assumed: the nvme profile, 10 Gbit, 200 threads
  scenario: |
    duration: 700ms
    warmup: 300ms
    hardware: nvme
    zones: [a, b]
    network: {bandwidth: 10Gbit, betweenZones: {latency: 50us}}
    systems: {rocketmq: {version: "4.9.1", mode: classic, broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}}}
    streams: [{name: t, messageSize: 10KiB, partitions: 8, producers: [{rate: max, maxInFlight: 200, send: sync, zone: a}], consumers: [{start: drain}]}]
  figures:
    - {name: near, rate: 30000, weak: *unstated}
    - {name: far, rate: 2700, set: ["network.betweenZones={latency: 1050us}"], against: near, weak: *unstated}

- name: mqperf-kafka
  credit: &mqperf SoftwareMill, mqperf (2020)
  url: &mqperf-url https://github.com/softwaremill/mqperf
  setup: Kafka 2.6, 3 x r5.2xlarge, 64 partitions, 100 B, acks=all; 1, 25 or 200 threads with a producer each
  assumed: &mqperf-assumed one zone with 0.15 ms of round trip; gp2 as cloud-ssd; 6 in flight for synchronous batches of 1 to 10
  scenario: |
    duration: 700ms
    warmup: 280ms
    cpu: {cores: 8, memory: 64GiB}
    disk: {bandwidth: 250MB}
    network: {latency: 75us, jitter: 15us}
    systems: {kafka: {version: "2.6", topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}}
    streams: [{name: t, messageSize: 100B, partitions: 64, producers: [{rate: max, maxInFlight: 6}], consumers: [{count: 2}]}]
  figures:
    - {name: "1", rate: 7458, quick: true}
    - {name: "25", rate: 92373, set: [&25-producers "streams[0].producers[0].count=25", &50-consumers "streams[0].consumers[0].count=50"], against: "1"}
    - {name: "200", rate: 272828, set: ["streams[0].producers[0].count=200", "streams[0].consumers[0].count=64"], against: "25"}

- name: mqperf-quorum
  credit: *mqperf
  url: *mqperf-url
  setup: RabbitMQ 3.8.5, 3 x r5.2xlarge, one quorum queue, 100 B; 1, 25 or 100 threads
  assumed: *mqperf-assumed
  scenario: |
    duration: 1500ms
    warmup: 600ms
    cpu: {cores: 8, memory: 64GiB}
    disk: {bandwidth: 250MB}
    network: {latency: 75us, jitter: 15us}
    systems: {rabbitmq: {version: "3.8", queue: {x-queue-type: quorum}}}
    streams: [{name: t, messageSize: 100B, producers: [{rate: max, maxInFlight: 6}], consumers: [{count: 2, prefetch: 100}]}]
  figures:
    - {name: "1", rate: 2064}
    - {name: "25", rate: 17334, set: [*25-producers, *50-consumers], against: "1"}
    - {name: "100", rate: 19035, set: ["streams[0].producers[0].count=100", "streams[0].consumers[0].count=200"], against: "25"}

- name: mqperf-rocketmq
  credit: *mqperf
  url: *mqperf-url
  setup: RocketMQ 4.7.1, three synchronous pairs of r5.2xlarge, 100 B in batches; 1, 10 or 50 threads
  assumed: as for `mqperf-kafka`; 4 queues in a group
  scenario: |
    duration: 600ms
    warmup: 240ms
    cpu: {cores: 8, memory: 64GiB}
    disk: {bandwidth: 250MB}
    network: {latency: 75us, jitter: 15us}
    systems:
      rocketmq: {version: "4.7", mode: classic, brokerGroups: 3, broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}, producer: {batchSize: 6}}
    streams: [{name: t, messageSize: 100B, partitions: 4, producers: [{rate: max, maxInFlight: 6}], consumers: [{count: 2, consumeThreadMin: 20}]}]
  figures:
    - {name: "1", rate: 13605}
    - {name: "10", rate: 129106, set: ["streams[0].producers[0].count=10", &12-consumers "streams[0].consumers[0].count=12"], against: "1"}
    - {name: "50", rate: 411923, set: ["streams[0].producers[0].count=50", *12-consumers], against: "10"}

- name: c5
  credit: iocoder.cn, a benchmark of RocketMQ (2019)
  url: https://www.iocoder.cn/Performance-Testing/RocketMQ-benchmark/
  setup: RocketMQ 4.5.1, master and slave on ecs.c5.xlarge, 1 KiB; 1, 16 or 64 threads on the master's host
  assumed: 0.15 ms of round trip; 1.5 Gbit; 170 MB/s; the producer has a host of its own
  scenario: |
    duration: 1s
    warmup: 400ms
    disk: {bandwidth: 170MB}
    network: {latency: 75us, jitter: 15us, bandwidth: 1500Mbit}
    systems: {rocketmq: {version: "4.5", mode: classic, broker: {brokerRole: ASYNC_MASTER, flushDiskType: ASYNC_FLUSH, sendMessageThreadPoolNums: 1}}}
    streams: [{name: t, messageSize: 1KiB, partitions: 4, producers: [{rate: max, send: sync, maxInFlight: 16}], consumers: [{start: drain}]}]
  figures:
    - {name: async-1, rate: 3800, set: [*one]}
    - {name: async-16, rate: 22000, against: async-1}
    - {name: async-64, rate: 29000, set: ["streams[0].producers[0].maxInFlight=64"], against: async-16}
    - {name: sync-master, rate: 7000, against: async-16,
       set: [&sync-master rocketmq.broker.brokerRole=SYNC_MASTER, &32-threads rocketmq.broker.sendMessageThreadPoolNums=32]}
    - {name: sync-flush, rate: 2600, set: [&sync-flush rocketmq.broker.flushDiskType=SYNC_FLUSH, *32-threads], against: sync-master}
    - {name: both, rate: 3200, set: [*sync-master, *sync-flush, *32-threads], against: sync-flush}

- name: one-partition
  credit: Kroxylicious, Benchmarking the proxy (2026), the baseline without a proxy
  url: https://kroxylicious.io
  setup: Kafka 3.9, 3 brokers on 2 GHz EPYC, 0.87 ms of round trip, one partition, 1 KiB, acks=all; latencies at 10,100 and 17,100 messages/s
  assumed: 8 cores; the cloud-ssd profile
  scenario: |
    duration: 3s
    warmup: 1s
    cpu: {cores: 8, memory: 16GiB}
    network: {latency: 435us}
    systems:
      kafka:
        version: "3.9"
        coordination: kraft
        topic: {min.insync.replicas: 2}
        producer: {acks: all, linger.ms: 1, batch.size: 131072, buffer.memory: 67108864}
        consumer: {fetch.min.bytes: 100000, max.poll.records: 10000}
    streams: [{name: t, messageSize: 1KiB, producers: [{rate: 10100}], consumers: [{count: 1}]}]
  figures:
    - {name: max, rate: 19400, set: ["streams[0].producers[0].rate=max", warmup=300ms, duration=900ms]}
    - {name: p99, latency: p99, micros: 12600}
    - {name: p99-17k, latency: p99, micros: 12500, set: ["streams[0].producers[0].rate=17100"]}
    - {name: end-to-end, latency: e2e_p99, micros: 21000}

- name: rabbitmq-3.13
  credit: RabbitMQ team, the announcement of 3.13 (2024), the means below its charts
  url: https://www.rabbitmq.com/blog/2024/01/11/3.13-release
  setup: RabbitMQ 3.13 or 3.12 on e2-standard-16, one classic queue of version 2 or 1, 100 or 5,000 B
  assumed: 3,000 in flight and prefetched; 312 MB/s; 0.15 ms of round trip; default credit flow
  scenario: &e2 |
    duration: 1500ms
    warmup: 600ms
    cpu: {cores: 14, memory: 12GiB}
    disk: {bandwidth: 312MB}
    network: {latency: 75us, jitter: 15us, bandwidth: 16Gbit}
    systems: {rabbitmq: {version: "3.12"}}
    streams: [{name: t, messageSize: 100B, producers: [{rate: max, maxInFlight: 3000, at: n1}], consumers: [{prefetch: 3000, at: n1}]}]
  figures:
    - {name: v2-100, rate: 41388, set: [&single rabbitmq.nodes=1, rabbitmq.version=3.13, &v2 rabbitmq.queue.x-queue-version=2]}
    - {name: v2-5000, rate: 18696, set: [*single, rabbitmq.version=3.13, *v2, &5000 "streams[0].messageSize=5000B"], against: v2-100}
    - {name: v1-100, rate: 18979, set: [*single, rabbitmq.queue.x-queue-version=1], against: v2-100}

- name: ceph
  credit: gordillo-ramon, Benchmarking Apache Kafka, Kubernetes revisited (2021)
  url: https://github.com/gordillo-ramon/blog/blob/HEAD/content/post/2021-10_Benchmarking_apache_kafka_kubernetes_revisited/index.md
  setup: Kafka 2.8, 3 x i3en.6xlarge that also run its Ceph volumes, 16 producers, 6 partitions, 256 B on average, batches of 8 KiB
  assumed: the latency of cloud-ssd; volumes of 1 GB/s
  fresh: true
  scenario: |
    duration: 700ms
    warmup: 300ms
    cpu: {cores: 24, memory: 192GiB}
    disk: {bandwidth: 1GB}
    network: {bandwidth: 25Gbit}
    systems:
      kafka:
        version: "2.8"
        coordination: zookeeper
        broker: {num.network.threads: 8, num.io.threads: 16}
        topic: {replication.factor: 3}
        producer: {acks: 1, batch.size: 8196, buffer.memory: 67108864}
    streams: [{name: t, messageSize: 256B, partitions: 6, producers: [{count: 16, rate: max, maxInFlight: 3000}], consumers: [{start: drain}]}]
  figures:
    - {name: one-replica, rate: 1600000, set: [kafka.topic.replication.factor=1]}
    - {name: acks-1, rate: 1600000, against: one-replica}
    - {name: acks-all, rate: 450000, set: [kafka.producer.acks=all], against: acks-1}

- name: qubership
  credit: Netcracker, volume tests of Qubership Kafka
  url: https://github.com/Netcracker/qubership-kafka/blob/caa52ea9574d93a6ebf6e4342c78ad7d0aaa9227/docs/public/svt.md
  setup: 3 brokers with 4 cores and 216 MB/s (`aws`) or 2 cores and 229 MB/s (`own`), 100 or 5 partitions, 1 KiB, 5 producers, 3 groups
  assumed: version 3.9 with its defaults and 3 replicas, so a broker's write rate is that of the cluster; 5 Gbit for t3.xlarge, else 10
  fresh: true
  scenario: |
    duration: 2s
    warmup: 1s
    cpu: {cores: 4, memory: 12GiB}
    disk: {bandwidth: 216MB}
    network: {bandwidth: 5Gbit}
    systems:
      kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {batch.size: 1000000, linger.ms: 10}}
    streams:
      - name: t
        messageSize: 1KiB
        partitions: 100
        producers: [{count: 5, rate: max, maxInFlight: 30000}]
        consumers: [{group: a}, {group: b}, {group: c}]
  figures:
    - {name: aws-100, rate: 201943, bandwidth: true, scale: 10}
    - {name: aws-5, rate: 152269, set: [&five "streams[0].partitions=5"], against: aws-100}
    - {name: own-100, rate: 159959, set: [cpu.cores=2, disk.bandwidth=229MB, network.bandwidth=10Gbit]}
    - {name: own-5, rate: 153231, set: [*five, cpu.cores=2, disk.bandwidth=229MB, network.bandwidth=10Gbit], against: own-100}

- name: dcos
  credit: ably77, Load testing Apache Kafka on DC/OS (2018)
  url: https://github.com/ably77/DCOS-Kafka-Performance/blob/61e4a10505ba5eb9281fafb9918dd2b774a44bc5/Quickstart-kafka.md
  setup: 3 brokers with one vCPU of m3.xlarge each, 10 partitions, 3 replicas, 250 B, acks=1, batches of 8 KiB
  assumed: version 2.0; the cloud-ssd profile with 1 Gbit
  fresh: true
  scenario: |
    duration: 1500ms
    warmup: 700ms
    cpu: {cores: 1}
    network: {bandwidth: 1Gbit}
    systems: {kafka: {version: "2.0", topic: {replication.factor: 3}, producer: {acks: 1, batch.size: 8196, buffer.memory: 67108864}}}
    streams: [{name: t, messageSize: 250B, partitions: 10, producers: [{rate: max, maxInFlight: 20000}], consumers: [{start: drain}]}]
  figures:
    - {name: acks-1, rate: 235250}

- name: jasongj
  credit: Guo Jun (Jason), Kafka's benchmark report (2015), read in two copies
  url: http://www.jasongj.com/2015/12/31/KafkaColumn5_kafka_benchmark/
  setup: 3 brokers with 8 vCPUs of E5-2680 v2, 6 partitions, one replica, 100 B, one producer
  assumed: version 0.8.2 by the date, with the Java producer's defaults; the cloud-ssd profile
  fresh: true
  scenario: |
    duration: 700ms
    warmup: 300ms
    cpu: {cores: 8, memory: 16GiB}
    systems: {kafka: {version: "0.8.2", topic: {replication.factor: 1}, producer: {acks: 1}}}
    streams: [{name: t, messageSize: 100B, partitions: 6, producers: [{rate: max, maxInFlight: 50000}], consumers: [{start: drain}]}]
  figures:
    - {name: one-replica, rate: 1280000}

- name: four-masters
  credit: RocketMQ 实战与进阶, chapter 16, read in a copy; the medians of its samples
  url: https://github.com/xtfjt1988/learn-tech/blob/206fad82a24c/专栏/RocketMQ实战与进阶（完）/16RocketMQ集群性能摸高.md
  setup: four masters with slaves, 48 cores, 8 queues, 1 or 3 KiB; one producer with 1 to 60 threads
  assumed: version 4.7; asynchronous replication and flush; the nvme profile with 10 Gbit
  fresh: true
  scenario: |
    duration: 700ms
    warmup: 300ms
    hardware: nvme
    cpu: {cores: 48, memory: 256GiB}
    network: {bandwidth: 10Gbit}
    systems: {rocketmq: {version: "4.7", mode: classic, brokerGroups: 4, broker: {brokerRole: ASYNC_MASTER, flushDiskType: ASYNC_FLUSH}}}
    streams: [{name: t, messageSize: 1KiB, partitions: 8, producers: [{rate: max, send: sync, maxInFlight: 60}], consumers: [{start: drain}]}]
  figures:
    - {name: "1", rate: 4319, set: [*one]}
    - {name: "10", rate: 41083, set: ["streams[0].producers[0].maxInFlight=10"], against: "1"}
    - {name: "30", rate: 86496, set: ["streams[0].producers[0].maxInFlight=30"], against: "10"}
    - {name: "60", rate: 108252, against: "30"}
    - {name: 60-3k, rate: 96127, set: ["streams[0].messageSize=3KiB"], against: "60"}

- name: mpoom
  credit: mpoom.cn, a comparison of RocketMQ clusters (2023); the highest of its samples
  url: https://www.mpoom.cn/2023/03/10/high-performance/02-rocketmq-showdown
  setup: two masters with slaves, 24 cores, flash cards, 8 queues, 1 KiB, one thread
  assumed: version 4.9; asynchronous replication and flush; the nvme profile
  fresh: true
  scenario: |
    duration: 700ms
    warmup: 300ms
    hardware: nvme
    cpu: {cores: 24, memory: 40GiB}
    systems: {rocketmq: {version: "4.9", mode: classic, brokerGroups: 2, broker: {brokerRole: ASYNC_MASTER, flushDiskType: ASYNC_FLUSH}}}
    streams: [{name: t, messageSize: 1KiB, partitions: 8, producers: [{rate: max, send: sync, maxInFlight: 1}], consumers: [{start: drain}]}]
  figures:
    - {name: "1", rate: 3144}

- name: alcor
  credit: Futurewei, tests of message queues for Alcor
  url: https://github.com/futurewei-cloud/alcor-int/blob/62a369b4013815f255e18ce1651f135d247fe01f/tools/MQTest/MQTestResult.md
  setup: one RocketMQ broker on a Xeon Gold 6152, 100 topics, 1 KiB, 100 threads that produce and consume
  assumed: version 4.7; one topic with 100 queues; two producers and consumers; asynchronous flush; the nvme profile with 10 Gbit
  fresh: true
  scenario: |
    duration: 1s
    warmup: 400ms
    hardware: nvme
    cpu: {cores: 44, memory: 128GiB}
    network: {bandwidth: 10Gbit}
    systems: {rocketmq: {version: "4.7", mode: classic, slaves: 0, broker: {brokerRole: ASYNC_MASTER, flushDiskType: ASYNC_FLUSH}}}
    streams:
      - name: t
        messageSize: 1KiB
        partitions: 100
        producers: [{count: 2, rate: max, send: sync, maxInFlight: 50}]
        consumers: [{count: 2, consumeThreadMin: 50}]
  figures:
    - {name: one-broker, rate: 76233}

- name: qingcloud
  credit: QingCloud, the benchmark of its RocketMQ service
  url: https://github.com/yunify/qingcloud-docs/blob/HEAD/content/middware/rocketmq/manual/base_test.md
  setup: a synchronous master and its slave with 2 cores, asynchronous flush, RocketMQ's benchmark producer and consumer for 24 hours
  assumed: version 4.3; the tool's 64 threads and 128 B; the cloud-ssd profile
  fresh: true
  scenario: |
    duration: 1500ms
    warmup: 500ms
    cpu: {cores: 2, memory: 4GiB}
    systems: {rocketmq: {version: "4.3", mode: classic, broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}}}
    streams: [{name: t, messageSize: 128B, partitions: 8, producers: [{rate: max, send: sync, maxInFlight: 64}], consumers: [{count: 1}]}]
  figures:
    - {name: sync, rate: 2000}

- name: migration
  credit: RabbitMQ team, Migrating from mirrored classic queues to quorum queues (2023)
  url: https://www.rabbitmq.com/blog/2023/03/02/quorum-queues-migration
  setup: RabbitMQ 3.12, one queue on 3 nodes, one publisher and consumer, 1,000 B
  assumed: as for `rabbitmq-3.13`, with the hardware of that team's other posts; two mirrors
  fresh: true
  scenario: *e2
  figures:
    - {name: quorum, rate: 30000, set: [*quorum, &1000 "streams[0].messageSize=1000B"]}
    - {name: mirrored, rate: 10000, set: [rabbitmq.policy.ha-mode=all, *1000], against: quorum}

- name: rabbitmq-3.12
  credit: RabbitMQ team, RabbitMQ 3.12 performance improvements (2023); the middle of 20,000 to 25,000
  url: https://www.rabbitmq.com/blog/2023/05/17/rabbitmq-3.12-performance-improvements
  setup: one quorum queue on 3 x e2-standard-16, two publishers and no consumer, 5,000 B
  assumed: as for `rabbitmq-3.13`
  fresh: true
  scenario: *e2
  figures:
    - {name: fill, rate: 22500, set: [*quorum, *5000, "streams[0].producers[0].count=2", "streams[0].consumers=[{start: drain}]"]}

- name: stress
  credit: Jack Vanlightly, Quorum queues and flow control, stress tests (2020)
  url: https://www.rabbitmq.com/blog/2020/05/15/quorum-queues-and-flow-control-stress-tests
  setup: RabbitMQ 3.8.4, 3 nodes of 16 vCPUs, 200 quorum queues, 1,000 publishers and consumers, 1 KiB
  assumed: the disks and links of `disks`; 20 in flight; single acknowledgements, where the source sent one for ten
  fresh: true
  scenario: |
    duration: 2s
    warmup: 1s
    hardware: nvme
    cpu: {cores: 16, memory: 32GB}
    disk: {bandwidth: 250MB, fsync: 500us}
    network: {bandwidth: 5Gbit}
    systems: {rabbitmq: {version: "3.8"}}
    streams: [{name: q, messageSize: 1KiB, producers: [{count: 5, rate: max, maxInFlight: 20}], consumers: [{count: 5, prefetch: 100}]}]
  figures:
    - {name: quorum, rate: 35000, queues: 200, set: [*quorum]}

- name: mqperf-2015
  credit: SoftwareMill, mqperf (2015)
  url: https://github.com/softwaremill/jekyll-softwaremill/blob/24a17117b2ed21aba301b736fc16524435a78c15/_includes/mqperf/150-rabbit.md
  setup: RabbitMQ 3.5, 3 x m3.large in one zone, one mirrored queue; 1, 5 or 25 threads
  assumed: version 3.7; 100 B; two mirrors; the cloud-ssd profile with 700 Mbit; 6 in flight for synchronous batches of 1 to 10
  fresh: true
  scenario: |
    duration: 2s
    warmup: 800ms
    cpu: {cores: 2}
    network: {bandwidth: 700Mbit}
    systems: {rabbitmq: {version: "3.7", policy: {ha-mode: all}}}
    streams: [{name: t, messageSize: 100B, producers: [{rate: max, maxInFlight: 6}], consumers: [{prefetch: 100}]}]
  figures:
    - {name: "1", rate: 1025}
    - {name: "5", rate: 2509, set: ["streams[0].producers[0].count=5", "streams[0].consumers[0].count=5"], against: "1"}
    - {name: "25", rate: 3488, set: [*25-producers, "streams[0].consumers[0].count=25"], against: "5"}
