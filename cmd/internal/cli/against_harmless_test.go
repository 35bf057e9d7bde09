package cli

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has changes that compare --against once took for worse than they are.

const (
	strimziPool = `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: pool
  labels: {strimzi.io/cluster: shop}
spec:
  replicas: 3
  roles: [controller, broker]
  resources: {requests: {cpu: 200m}}
  storage: {type: persistent-claim, size: 500Gi}
`
	strimziKafka = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: shop
  annotations: {strimzi.io/node-pools: enabled, strimzi.io/kraft: enabled}
spec:
  kafka:
    version: 4.1.0
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
`
	strimziShop = strimziPool + "---\n" + strimziKafka
)

func TestAnOperatorsFilesDoNotBlockItsCluster(t *testing.T) {
	start := files{
		"cluster/base/kafka.yaml": strimziShop, "cluster/base/kustomization.yaml": "resources: [kafka.yaml]\n",
		"cluster/prod/kustomization.yaml":  "resources: [../base]\n",
		"operator/base/values.yaml":        "# for the Kafka operator\nlogLevel: INFO\n",
		"operator/base/kustomization.yaml": "configMapGenerator:\n  - {name: operator-values, files: [common.yaml=values.yaml]}\n",
	}
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("200m", "300m", "INFO", "DEBUG").Write(t, ".")
	requireGate(t, "HEAD .", codeOK, "^OK")
}

func TestABrokenTemplateIsTheOnlyProblem(t *testing.T) {
	testflag.Long(t)
	start := files{"Chart.yaml": "name: shop\nversion: 1.0.0\n", "values.yaml": "a: 1\n",
		"templates/pool.yaml": strimziPool, "templates/kafka.yaml": strimziKafka}.
		Replacing("requests: {cpu: 200m}", "limits: {cpu: 30m}")
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("    config:", `    {{ "config" | nindent 6 }}:`, "30m", "10m").Write(t, ".")
	verdict := requireGate(t, "HEAD .", codeFail, `^REGRESSION: 1 new problem\n.*could not be rendered.*templates/kafka.yaml:\d+`)
	require.NotRegexp(t, "min.insync.replicas|sustainable|write downtime|were compared", verdict)
}

func TestABrokenTemplateIsNoRemovedCluster(t *testing.T) {
	testflag.Long(t)
	start := files{"c/Chart.yaml": "name: bus\nversion: 1.0.0\n", "c/values.yaml": "a: 1\n", "c/templates/r.yaml": rabbitCluster}
	for _, others := range []files{nil, {"compose.yml": withVolume}} {
		t.Chdir(filetree.NewRepository(t, start.Adding(others)))

		start.Replacing("spec:", "{{ if }}\nspec:").Write(t, ".")
		requireGate(t, "HEAD .", codeFail, `^REGRESSION: 1 new problem\n.*can no longer be read: .*could not be rendered.*c/templates/r.yaml:4`)

		start.Replacing(rabbitCluster, "").Write(t, ".")
		requireGate(t, "HEAD .", codeFail, "the cluster has gone")
	}
}
