# Source: ttl.md, rabbit_amqqueue_process.erl, rabbit_fifo.erl
name: expires-after-setup
title: The setup takes longer than x-expires, and the queue is still there with its backlog
duration: 2s
network: {latency: 30ms}
systems:
  classic: {model: rabbitmq, version: "3.12", queue: {x-expires: 100}}
  policy: {model: rabbitmq, version: "3.12", policy: {expires: 100}}
  quorum: {model: rabbitmq, version: "4.2", queue: {x-expires: 100, x-queue-type: quorum}}
streams:
  - {name: t0, partitions: 2, backlog: {messages: 20}, producers: [{rate: 10}], consumers: [{}]}
setup:
  - {do: wait, for: 6s}
expect:
  all: [violations == 0, {check: lost == 0, because: "before the run begins, no consumer has had a chance to subscribe"}]
