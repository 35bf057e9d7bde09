# Every credential of this file has the word that the tests look for.
# ssl.key.password: hunter2-comment
x-value: &password hunter2-anchor
x-tls: &tls {ssl.truststore.password: hunter2-merge}
name: orders
duration: 4s
warmup: 1s
maxOtherSeeds: 1
streams:
  - name: users
    producers: [{rate: 10, sasl.jaas.config: 'PlainLoginModule required username="shop" password="hunter2-stream";'}]
    consumers: [{count: 1}]
systems:
  kafka:
    version: "4.1.0"
    broker:
      <<: *tls
      ssl.keystore.password: *password
      sasl.oauthbearer.jwks.endpoint.url: https://shop:hunter2-url@example.com/keys
      ssl.keystore.key: |
        hunter2-block
    hosts: {broker-1: {password.encoder.secret: hunter2-host}}
    producer: {acks: all}
operations:
  - {at: 3s, do: restart, selector: broker-3, settings: {ssl.key.password: hunter2-operation}}
faults:
  - {at: 1s, duration: 2s, action: partition, selector: primary}
expect:
  kafka: [lost == 0]
