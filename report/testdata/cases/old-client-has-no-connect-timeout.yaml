# A client before 2.7 has no connection setup timeout.
name: old-client-has-no-connect-timeout
duration: 90s
systems:
  kafka: {version: "2.4", producer: {acks: 1, request.timeout.ms: 2000, delivery.timeout.ms: 6000}}
streams:
  - name: telemetry
    partitions: 2
    producers: [{rate: 100}]
    consumers: [{count: 1}]
faults:
  - {at: 15s, duration: 40s, action: loss, between: [producers, brokers], percent: 35%}
x-race:
  - {side: write, rule: kafka.connect-without-timeout}
x-must:
  - {side: write, rule: kafka.connect-without-timeout}
x-must-not:
  - {rule: kafka.connect-pending}
