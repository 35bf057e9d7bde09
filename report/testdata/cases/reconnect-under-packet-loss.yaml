# Packet loss delays the handshake too.
name: reconnect-under-packet-loss
duration: 100s
systems:
  rabbitmq: {version: "3.8", queue: {x-queue-type: quorum}}
streams: [{name: t0, partitions: 1, producers: [{rate: 60, maxInFlight: 50, resend: unknown}], consumers: [{count: 1}]}]
faults: [{at: 20s, duration: 30s, action: loss, between: [producers, brokers], percent: 30%},{at: 40s, duration: 5s, action: reset, between: [producers, brokers], },]
x-race:
  - {side: write, rule: rabbitmq.slow-reconnect}
x-must:
  - {side: write, rule: [rabbitmq.slow-reconnect, common.packet-loss], host: producer-0}
