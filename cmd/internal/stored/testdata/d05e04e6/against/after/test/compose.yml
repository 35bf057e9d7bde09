volumes: {data: {}}
services:
  mq: {image: "rabbitmq:4.1", hostname: mq, volumes: ["data:/var/log/rabbitmq"]}
