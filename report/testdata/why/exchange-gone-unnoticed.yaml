# Confirms would turn the loss into lasting downtime. The cure is a durable exchange.
name: exchange-gone-unnoticed
duration: 60s
streams:
  - name: basket
    queue: {bindings: ["bus:price"]}
    producers: [{rate: 20, exchange: bus, routing_key: price, confirms: false, mandatory: true, declare: once}]
    consumers: [{}]
systems:
  rabbitmq: {version: "3.8", nodes: 1, exchanges: ["bus:direct:transient"]}
operations:
  - {at: 15s, do: restart, selector: n1}
x-fix: true
x-says:
  - "the non-durable exchange bus has not survived the restart"
  - "declaring the exchanges as durable: 897 → 0"
x-never:
  - "confirms=true"
