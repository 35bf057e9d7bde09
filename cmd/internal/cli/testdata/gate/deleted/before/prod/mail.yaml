apiVersion: rabbitmq.com/v1beta1
kind: Queue
metadata: {name: mail}
spec: {name: mail, durable: true, rabbitmqClusterReference: {name: mq}}
