# row: C6
name: row-C06-no-confirms
title: No publisher confirms, the home's process is killed
duration: 40s
slo: 200ms # so that short interruptions count
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 500, at: n2, confirms: false}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
faults:
  - {name: crash, at: 10s..12s, duration: 5s, action: kill, selector: home(q)}
expect:
  rabbitmq:
    - {check: violations == 0, because: nothing was promised}
    - {check: lost in 10500..13500, because: "under load the journal is not even written without a waiting confirm before it has 32768 entries: the 10 to 12 s before go with the process, and what is sent in the 11.8 to 12.8 s of absence vanishes"}
    - {check: lost.process-buffer >= 1, because: without a waiting confirm the journal stays in process memory for 200 ms at least}
    - {check: writes_stopped == 0s, because: a publisher without confirms does not notice}
