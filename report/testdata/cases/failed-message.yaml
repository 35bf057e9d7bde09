name: failed-message
duration: 20s
systems:
  kafka: {version: "4.1"}
streams:
  - {name: jobs, producers: [{rate: 5}], consumers: [{fail: 10%}]}
x-view: result
x-must:
  - {harm: skipped, by: fail, rule: harm.not-guaranteed}
