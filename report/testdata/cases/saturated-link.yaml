name: saturated-link
duration: 40s
network: {bandwidth: 10MB}
systems:
  kafka: {version: "2.4", brokers: 4, producer: {acks: all}}
streams:
  - name: big
    messageSize: 100KiB
    backlog: {messages: 1000}
    producers: [{rate: 30}]
    consumers: [{count: 1}]
operations:
  - {at: 10s, do: reassign, partition: big-0, to: [1, 2, 4]}
x-view: result
x-must:
  - {side: write, rule: common.interface-saturated, host: broker-1}
