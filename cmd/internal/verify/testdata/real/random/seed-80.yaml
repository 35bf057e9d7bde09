name: seed-80
duration: 34s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 30, send: sync}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 1
    version: "4.9"
    producer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 5000}
    consumer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 3000}
operations:
  - {at: 5697ms, do: restart, selector: primary, wait: ready, pause: 2351ms}
