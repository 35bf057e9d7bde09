package importer

import "testing"

func TestFlawsOfAWorkload(t *testing.T) {
	requireFlawsFound(t, `
-- mq.yaml --
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  volumeClaimTemplates: [{metadata: {name: d}}]
  template:
    spec:
      restartPolicy: Always
      containers:
      - {name: r, image: "rabbitmq:3.13", volumeMounts: [{name: d, mountPath: /var/lib/rabbitmq}], tty: true}
`, []flaw{
		{"tty: true", "nodeSelector: {a: b}", "nodeSelector: Kubernetes has no such key"},
		{"tty: true", "ports: [{name: rabbitmq-management}]", "name: the value is not valid"},
		{"tty: true", "resources: {limits: {memory: 1GB}}", "memory: the value is not valid"},
		{"tty: true", "resources: {limits: {memory: 1Gi}, requests: {memory: 2Gi}}", "exceeds the limit"},
		{"name: mq", "name: my_mq", "name: the value is not valid"},
		{"Always", "Never", "restartPolicy: the value is not valid"},
		{"restartPolicy: Always", "initContainers: [{name: i, image: own, volumeMounts: [{name: d, mountPath: /d}]}]", "runs the program of its image"},
	})
}

func TestOverridesOfARabbitmqCluster(t *testing.T) {
	requireFlawsFound(t, `
-- mq.yaml --
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: mq}
spec: {replicas: 3, override: {statefulSet: {spec: {template: {spec: {containers: []}}}}}}
`, []flaw{
		{"replicas: 3", "version: 3.12.1", "version: this key was not read"},
		{"[]", "[{name: rabbitmq, image: own}]", "image: the version is unknown"},
		{"containers: []", "initContainers: [{name: i, command: [rm, -r, /data]}]", "this command was not read"},
	})
}

func TestFlawsOfBitnamiValues(t *testing.T) {
	requireFlawsFound(t, "-- kafka.yaml --\ncontroller: {replicaCount: 3}\nkraft: {enabled: true}\n#", []flaw{
		{"#", "diagnosticMode: {enabled: true}", "this key was not read"},
		{"#", "secretConfig: a=b", "this key was not read"},
		{"#", "externalAccess: {enabled: true, controller: {service: {type: NodePort, nodePorts: [30001]}}}", "one port for each replica"},
	})
	requireFlawsFound(t, "-- rabbitmq.yaml --\nreplicaCount: 3\nimage: {repository: bitnami/rabbitmq}\nclustering: {enabled: true}\n#", []flaw{
		{"#", "plugins: rabbitmq_management", "nothing enables the plugin"},
		{"#", "rbac: {create: false}", "rbac.create: what this peer discovery finds"},
	})
}
