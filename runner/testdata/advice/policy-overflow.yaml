name: policy-overflow
duration: 12s
systems: {rabbitmq: {version: "3.13", nodes: 1}}
streams: [{name: q, backlog: {messages: 200}, producers: [{rate: 5}], consumers: [{prefetch: 1, process: 50ms}]}]
operations: [{at: 3s, do: set-policy, name: short, pattern: q, definition: {max-length: 50}}]
