apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: mq}
spec: {replicas: 1, image: "rabbitmq:4.1"}
