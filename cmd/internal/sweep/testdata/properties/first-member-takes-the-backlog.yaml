# The first member to join polls the whole backlog, and gives up no partition for longer than the setup may last. The run is valid.
name: first-member-takes-the-backlog
duration: 10s
drain: {limit: 10m}
streams: [{name: orders, partitions: 3, messageSize: 100B, backlog: {messages: 400}, producers: [{rate: 2}], consumers: [{count: 3, process: 2s}]}]
systems:
  kafka: {version: "4.4", consumer: {group.protocol: consumer}}
