# 0.8.0 stored these values, which are not named like credentials.
name: hidden
duration: 2s
workload: {producerRate: 5}
systems:
  kafka:
    version: "4.1.0"
    broker: {confluent.own.pin: hunter2-broker}
    hosts: {broker-1: {confluent.own.id: hunter2-host}}
