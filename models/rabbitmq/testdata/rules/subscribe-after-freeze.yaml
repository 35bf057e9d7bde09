# Source: rabbit_quorum_queue:init, rabbit_quorum_queue:stat
name: subscribe-after-freeze
title: A new subscription asks the frozen former leader only before 3.12.5
duration: 70s
systems:
  before: {model: rabbitmq, version: "3.12.4", queue: {x-queue-type: quorum}}
  since: {like: before, version: "3.12.5"}
streams: [{name: q, home: n1, producers: [{at: n2, rate: 10}], consumers: [{at: n3, start: 25s}]}]
faults: [{at: 10s, duration: 45s, action: pause, selector: n1}]
expect:
  all: [violations == 0, lost == 0]
  before: [read_outage >= 25s]
  since: [read_outage <= 1s]
