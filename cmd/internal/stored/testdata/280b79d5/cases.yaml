# Each case uses another rule for combining its keys with the top level.
name: shop
title: The shop
lesson: It depends.
seeAlso: failover
duration: 6s
maxOtherSeeds: 1
streams: [{name: orders, partitions: 2, producers: [{rate: 5}], consumers: [{}]}]
systems:
  classic: {model: rabbitmq, version: "4.2", nodes: 3}
  quorum: {like: classic, queue: {x-queue-type: quorum}}
faults: [{at: 2s, duration: 2s, action: kill, selector: replica, optional: true}]
expect: {all: [lost == 0], quorum: [corrupted == 0]}
cases:
  checks: {show: loss, expect: {all: [write_downtime < 30s]}}
  load: {show: rate, only: [classic], faults: [], workload: {producerRate: 10}}
  merged: {faults: null, systems: {classic: {nodes: 1}}, expect: {quorum: null}}
  nowhere: {only: [classic]}
