# deleted-queue.jsonl.gz is the history that --keep wrote for this on RabbitMQ 3.13.7. The machine was busy: its timings prove nothing.
name: deleted-queue
duration: 30s
drain: {quiet: 8s}
systems:
  rabbitmq:
    version: "3.13"
    nodes: 2
    broker:
      net_ticktime: 30
      cluster_partition_handling: ignore
      heartbeat: 30
      consumer_timeout: 600000
      mirroring_sync_batch_size: 100
      cluster_keepalive_interval: 10000
      mnesia_table_loading_retry_timeout: 30000
      mnesia_table_loading_retry_limit: 5
      max_message_size: 100000
      queue_index_embed_msgs_below: 2048
streams:
  - name: m
    home: n1
    policy: {ha-mode: nodes, ha-params: "n1,n2", max-length: 5000}
    producers: [{rate: 3, at: n2, declare: passive}]
    consumers: [{at: n2, prefetch: 5, x-cancel-on-ha-failover: true}]
  - name: d
    home: n2
    queue: {x-max-length: 1000, x-queue-mode: lazy, x-queue-version: 2, x-message-ttl: 900000}
    producers: [{rate: 2, at: n2, mandatory: true}, {rate: 2, at: n2, confirms: false, delivery_mode: 1}]
operations:
  - {at: 2s, do: set-policy, name: x, pattern: "^d", definition: {ha-mode: exactly, ha-params: 2}}
  - {at: 5s, do: sync-queue, queue: d}
  - {at: 8s, do: clear-policy, name: x}
  - {at: 11s, do: delete-queue, queue: d, node: n2}
  - {at: 15s, do: declare-queue, queue: d, node: n2}
faults:
  - {at: 20s, action: kill, selector: primary, permanent: true}
