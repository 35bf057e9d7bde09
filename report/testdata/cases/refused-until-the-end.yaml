# The consumer takes 5 of 20 messages a second, so the full queue refuses the others until the end.
name: refused-until-the-end
duration: 40s
systems:
  rabbitmq: {version: "4.2", nodes: 1}
streams:
  - name: orders
    queue: {x-max-length: 10, x-overflow: reject-publish}
    producers: [{rate: 20}]
    consumers: [{process: 200ms, prefetch: 1}]
x-view: report
x-must:
  - {side: write, kind: degraded, open: true, length: 38..40}
  - {text: "writes had not recovered at the end"}
