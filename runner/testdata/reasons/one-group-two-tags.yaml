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
x-reasons:
  - "skipped: inconsistent-subscription: the members of the group subscribe to different tags, and their queue was assigned to consumer-0, which does not ask for theirs; the same applies to consumer-1 = [900]"
  - "skipped: inconsistent-subscription: their consumer asks for their tag, but the broker filtered them out"
