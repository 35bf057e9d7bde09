name: shop
services:
  mq: {image: "rabbitmq:4.1", hostname: mq, volumes: ["queues:/var/lib/rabbitmq"]}
volumes: {queues: {}}
