include: [{path: more/rabbitmq.yaml, env_file: more/versions.env}]
x-common: &common
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_MIN_INSYNC_REPLICAS: ${LEAST:-${OTHER:-2}}
services:
  one:
    image: apache/kafka:${TAG:-3.9.0}
    env_file: [kafka.env]
    environment: {<<: *common, KAFKA_NODE_ID: 1, KAFKA_NUM_PARTITIONS: 6}
    command: sh -c 'echo "a  b" && /etc/kafka/docker/run'
    volumes: ["./one:/tmp/kafka-logs", /anonymous]
  two:
    extends: one
    profiles: [more]
    environment: [KAFKA_NODE_ID=2, PRICE=$$5]
    volumes: [{type: tmpfs, target: /tmp/kafka-logs}]
