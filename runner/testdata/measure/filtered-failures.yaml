# The producer of tag b is dead for 8 s. A group that reads only tag a misses nothing.
name: filtered-failures
duration: 20s
streams:
  - name: orders
    producers: [{rate: 1, tags: a}, {rate: 10, tags: b}]
    consumers: [{subExpression: a, group: x}, {subExpression: b, group: y}]
systems: {rocketmq: {version: "5.3", slaves: 0}}
faults: [{at: 5s, duration: 8s, action: kill, selector: producer-1}]
expect: {all: [read_availability of group(x) == 100%, read_downtime of group(x) == 0s, read_downtime of group(y) > 7s]}
