# A follower that was frozen finds an append in its mailbox after it has heard of the leader's end. It must still campaign.
name: rabbitmq-append-after-leaders-end
seed: 8100466
duration: 15s
drain: {quiet: 180s, limit: 6m}
systems:
  rabbitmq:
    version: "4.3"
    nodes: 2
    queue: {x-queue-type: quorum}
    policy: {message-ttl: 4000}
    producer: {mandatory: true}
streams:
  - name: t0
    partitions: 1
    messageSize: 1KiB
    queue: {x-delivery-limit: 5}
    policy: {queue-mode: "lazy"}
    producers:
      - {rate: 25, send: oneway, missed: drop, reconnect: 50ms, to: [sink]}
    consumers:
      - {group: t0-a, count: 3, process: 1ms, prefetch: 300, start: drain}
  - name: t1
    partitions: 1
    messageSize: 5KiB
    producers:
      - {rate: 0.05, resend: unknown, route: each}
    consumers:
      - {group: t1-b, count: 2, fail: 10%}
  - name: sink
    consumers:
      - {group: sink}
faults:
  - {name: f1, at: 5400ms, duration: 15351ms, action: pause, selector: primary, optional: true}
operations:
  - {at: 8600ms, do: stop, selector: n2}
  - {at: 12242ms, do: wipe-and-rejoin, selector: n2}
