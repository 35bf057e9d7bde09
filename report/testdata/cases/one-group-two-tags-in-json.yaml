name: one-group-two-tags
duration: 90s
systems:
  rocketmq: {version: "4.9", slaves: 0, nameservers: 1}
streams:
  - name: orders
    partitions: 4
    producers:
      - {rate: 10, tags: tag1}
      - {rate: 10, tags: tag2}
    consumers:
      - {group: g, subExpression: tag1}
      - {group: g, subExpression: tag2}
x-view: result
x-must:
  - {harm: skipped, rule: rocketmq.tags-differ, count: 1300..1400}
