# Each group skips what the other has consumed. Nothing is lost, so no disk is searched.
name: rival-groups
duration: 5s
streams: [{name: orders, producers: [{rate: 20}], consumers: [{group: a}, {group: b}]}]
systems:
  rabbitmq: {version: "4.2"}
