# Simulated brokers for other containers:
#
#   export MQSIM_TOKEN=$(openssl rand -hex 16)
#   docker compose -f deploy/compose.yaml run --rm tests
#   docker compose -f deploy/compose.yaml stop mqsim && docker compose -f deploy/compose.yaml logs mqsim    # the report
#
# For clients on the host, advertise localhost and publish the ports: see docs/reference/serve.md.
services:
  mqsim:
    build: {context: .., dockerfile: deploy/Dockerfile}
    command:
      - serve
      - --kafka=3
      - --topic=orders=3
      - --set=kafka.version=4.2
      - --listen=0.0.0.0
      - --advertise=mqsim
      - --control=0.0.0.0:19090
      - --ready-file=/tmp/ready.json
    environment:
      MQSIM_TOKEN: ${MQSIM_TOKEN:?set it to at least 16 random characters}
      MQSIM_READY: /tmp/ready.json
    healthcheck:
      # A probe of a broker's port would fail while a test has killed that broker.
      test: [CMD, mqsim, fault, list]
      interval: 1s
      retries: 30
    stop_grace_period: 1m

  # Replace this with your tests. They can inject faults over HTTP, or with mqsim as here.
  tests:
    build: {context: .., dockerfile: deploy/Dockerfile}
    command: [fault, --control=mqsim:19090, kill, leader(orders-0), duration=20s]
    environment:
      KAFKA_BOOTSTRAP_SERVERS: mqsim:19092,mqsim:19093,mqsim:19094
      MQSIM_TOKEN: ${MQSIM_TOKEN}
    depends_on:
      mqsim: {condition: service_healthy}
