# Messages that were stored long ago wait for a late subscriber, even if their unconfirmed producer is blocked by then.
name: late-subscriber-of-a-blocked-producer
duration: 20s
systems:
  rabbitmq: {version: "3.10", nodes: 1, producer: {confirms: false}}
streams:
  - name: t0
    producers:
      - {rate: 5}
    consumers:
      - {group: g, start: 9s}
faults:
  - {at: 5s, duration: 2s, action: stop, selector: n1}
expect: {all: [read_outage > 2s]}
