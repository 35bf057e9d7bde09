apiVersion: rabbitmq.com/v1beta1
kind: Queue
metadata: {name: orders}
spec: {name: orders, durable: false, rabbitmqClusterReference: {name: mq}}
