# row: Q7
name: row-Q07-majority-lost
title: Two of three disks are lost for ever
duration: 40s
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 2, rate: 100, at: n3}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {name: fire, at: 10s, action: wipe, selector: n1, permanent: true}
  - {name: second, at: 12s, action: wipe, selector: n2, permanent: true}
expect:
  rabbitmq:
    - {check: violations == 0, because: what a majority held may go with it}
    - {check: writes_stopped >= 25s, because: "one member of three is no majority, for ever"}
    - {check: lost >= 500, because: nobody can read what the last member has}
