# The limit is named as it was set.
name: delivery-limit-by-policy
duration: 60s
systems:
  rabbitmq: {version: "4.0", queue: {x-queue-type: quorum}, policy: {delivery-limit: 3}}
streams: [{name: t0, partitions: 1, producers: [{rate: 20}], consumers: [{poison: 1%}]}]
x-must:
  - {harm: lost, rule: harm.failed-repeatedly, setting: policy.delivery-limit=3}
