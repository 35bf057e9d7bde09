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
x-view: report
x-golden: true
x-must:
  - {side: write, rule: rabbitmq.exchange-gone}
  - {fix: lost, after: 0}
  - {text: "declaring the exchanges as"}
x-must-not:
  - {setting: producer.confirms=true}
