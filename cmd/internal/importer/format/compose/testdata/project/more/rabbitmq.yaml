services:
  mq: {image: "rabbitmq:${TAG}"}
