# A slow consumer that also fails on some messages is busy, so its queues lag and are not down.
name: failed-attempts-are-work
duration: 20s
drain: {quiet: 180s, limit: 6m}
systems:
  rabbitmq: {version: "4.3", nodes: 1}
streams:
  - name: t0
    partitions: 3
    producers:
      - {rate: 5}
    consumers:
      - {process: 2s, fail: 30%, prefetch: 300}
expect: {all: [read_downtime == 0s]}
