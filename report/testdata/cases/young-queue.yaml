# Ra saves the name of a new member only on a timer (ra_directory:init). The default report says that the model does not.
name: young-queue
duration: 20s
systems:
  rabbitmq: {version: "4.2", nodes: 1, queue: {x-queue-type: quorum}}
streams: [{name: t, producers: [{declare: reconnect, rate: [{from: 0s, rate: 0}, {from: 4100ms, rate: 10}]}], consumers: [{start: drain}]}]
operations:
  - {at: 2s, do: delete-queue, queue: t-0}
  - {at: 4s, do: declare-queue, queue: t-0, node: n1}
faults: [{at: 4400ms, duration: 2s, action: kill, selector: n1}]
x-view: report
x-must:
  - {verdict: pass, text: "a crash came within 3 s of declaring t-0"}
