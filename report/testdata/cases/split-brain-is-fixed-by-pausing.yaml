# The cluster stays split, which no column shows. Quorum queues alone would not recover either.
name: split-brain-is-fixed-by-pausing
duration: 160s
systems:
  rabbitmq: {version: "3.8", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - name: tasks
    producers: [{count: 2, rate: 20}]
    consumers: [{count: 2, prefetch: 20}]
faults:
  - {at: 15s, duration: 90s, action: partition, selector: n1}
x-view: report
x-fix: true
x-must:
  - {text: [The cluster did not fully recover, The cluster then recovers]}
  - {fix: problems, setting: broker.cluster_partition_handling=pause_minority, after: 0}
x-must-not:
  - {text: It leaves a problem}
