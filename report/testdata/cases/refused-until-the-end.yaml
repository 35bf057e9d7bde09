# The consumer takes 5 of 20 messages a second, so the full queue refuses the others until the load ends. It then takes messages again.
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
  - {side: write, kind: degraded, failed: 550..600, length: 38..40}
x-must-not:
  - {side: write, open: true}
  - {text: "recover"}
