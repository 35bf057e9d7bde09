# Sends time out again and again until the route is polled.
name: timeouts-until-the-next-poll
duration: 130s
systems:
  rocketmq: {version: "4.8.0", mode: dledger}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 4}], consumers: [{fail: 2%}]}
faults:
  - {at: 15s, duration: 40s, action: partition, selector: primary, clients: majority}
  - {at: 75s, duration: 20s, action: stop, selector: primary}
x-view: result
x-race:
  - {side: write, host: [broker-a-0, broker-a-2]}
x-must:
  - {side: write, rule: rocketmq.route-to-former-master, host: [broker-a-0, broker-a-2], setting: producer.pollNameServerInterval}
