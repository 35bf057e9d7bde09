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
x-view: report
x-golden: true
x-must:
  - {side: write, kind: down, rule: [rabbitmq.only-node, common.starting], host: n1}
  - {side: write, kind: down, rule: rabbitmq.exchange-gone, for: 30..45}
  - {text: "declaring the exchanges as"}
x-must-not:
  - {rule: rabbitmq.reconnecting}
  - {rule: rabbitmq.slow-reconnect}
