# The alarm only holds a message up. The crash destroys it.
name: killed-during-an-alarm
duration: 90s
streams:
  - {name: tel, home: n1, producers: [{rate: 50, at: n1, confirms: false}], consumers: [{at: n1, prefetch: 50}]}
systems:
  rabbitmq: {version: "3.10"}
faults:
  - {at: 15s, duration: 45s, action: disk-full, free: 20MB, selector: n3}
  - {at: 40s, duration: 10s, action: kill, selector: n1}
x-view: report
x-golden: true
x-must:
  - {harm: lost, rule: [harm.still-waiting, rabbitmq.disk-alarm], host: n1}
