# The producer reconnects again and again, because its non-durable exchange is gone.
name: exchange-gone
duration: 60s
streams:
  - name: basket
    queue: {bindings: ["bus:price"]}
    producers: [{rate: 20, exchange: bus, routing_key: price, confirms: false, mandatory: true, declare: reconnect}]
    consumers: [{}]
systems:
  rabbitmq: {version: "3.8", nodes: 1, exchanges: ["bus:direct:transient"]}
operations:
  - {at: 15s, do: restart, selector: n1}
x-fix: true
x-says:
  - "an operator restarts n1 8.3 s n1 is still starting, and it is the only node 36.7 s the non-durable exchange bus has not survived the restart"
  - "declaring the exchanges as durable"
x-never:
  - "is reconnecting"
