# row: C17
name: row-C17-home-paused
title: pause_minority, the home of a queue without mirrors is in the minority
duration: 70s
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n1}, {count: 1, rate: 100, at: n2}]
    consumers: [{at: n2}]
systems:
  rabbitmq-3.10: {model: rabbitmq, version: "3.10", nodes: 3, broker: {cluster_partition_handling: pause_minority, net_ticktime: 10}}
  rabbitmq-3.12: {like: rabbitmq-3.10, version: "3.12"}
faults:
  - {name: cut, at: 10s, duration: 30s, action: partition, selector: n1}
expect:
  all: [violations == 0]
  rabbitmq-3.10:
    - {check: lost.acked-while-home-down in 3400..5700, because: "200/s on the majority side from the detection after 10 to 12.5 s until the home is back: the next SYN of some node after the heal (1, 2, 4 s apart, given up after 7 s), a poll of 1 s and the start"}
  rabbitmq-3.12:
    - {check: lost == 0, because: nacked until the home is back; its contents are kept}
    - {check: writes_stopped in 18s..29s, because: "from the pause, 10 to 12.5 s after the cut, until the home is back, 1 to 9 s after the heal"}
