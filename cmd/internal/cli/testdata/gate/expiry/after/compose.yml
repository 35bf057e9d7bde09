services:
  mq:
    image: rabbitmq:4.1
    hostname: mq
    cpus: 0.02
    volumes: ["./data:/var/lib/rabbitmq", "./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf", "./definitions.json:/definitions.json"]
