name: seed-44
duration: 38s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 1, rate: 20}], consumers: [{count: 1, process: 0ms}]}
systems:
  rocketmq:
    mode: dledger
    nameservers: 2
    version: "4.9"
    producer: {heartbeatBrokerInterval: 8000, pollNameServerInterval: 3000}
    consumer: {heartbeatBrokerInterval: 3000}
faults:
  - {at: 5183ms, duration: 12877ms, action: stop, selector: primary}
  - {at: 11383ms, duration: 19977ms, action: client-crash, selector: consumer-0}
