package cli

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has the changes after which servers do or do not find their data.

const (
	mskShop = `resource "aws_msk_cluster" "shop" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
    security_groups = [aws_security_group.one.id]
  }
}
`
	rabbitSet = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus, namespace: shop}
spec:
  template:
    spec:
      containers:
      - name: server
        image: rabbitmq:4.1
        volumeMounts: [{name: store, mountPath: /var/lib/rabbitmq}]
  volumeClaimTemplates: [{metadata: {name: store}}]
`
	rabbitRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: bus, namespace: shop}
spec:
  chart: {spec: {chart: rabbitmq, sourceRef: {kind: HelmRepository, name: bitnami}}}
  values: {replicaCount: 1}
`
	rabbitCluster = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: bus}\nspec: {image: 'rabbitmq:4.1'}\n"
)

func TestStorageThatIsLeftBehind(t *testing.T) {
	strimzi, compose, msk := files{"k.yaml": strimziShop}, files{"compose.yml": withVolume}, files{"main.tf": mskShop}
	jbod := strimzi.Replacing("{type: persistent-claim, size: 500Gi}",
		"{type: jbod, volumes: [{id: 0, type: persistent-claim}, {id: 1, type: persistent-claim}]}", "requests: {cpu: 200m}", "limits: {cpu: 20m}")
	overlay := files{"r.yaml": rabbitCluster, "kustomization.yaml": "resources: [r.yaml]\nnamespace: shop\n"}
	set, release := files{"s.yaml": rabbitSet}, files{"r.yaml": rabbitRelease}
	claimed := set.Replacing("StatefulSet", "Deployment",
		"  volumeClaimTemplates: [{metadata: {name: store}}]", "      volumes: [{name: store, persistentVolumeClaim: {claimName: kept}}]").
		Adding(files{"c.yaml": "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: kept}\n"})
	chart := files{"Chart.yaml": "name: c\nversion: 1.0.0\n", "values.yaml": "suffix: mq\n",
		"templates/r.yaml": strings.Replace(rabbitCluster, "bus", "'{{ .Release.Name }}-{{ .Values.suffix }}'", 1)}
	module := files{"main.tf": "module \"bus\" {\n  source = \"./m\"\n}\n", "m/main.tf": mskShop}
	hosts := files{"a.properties": "broker.id=1\nzookeeper.connect=z:2181\nlog.dirs=/data\n",
		"b.properties": "log.dirs=/data\nbroker.id=2\nzookeeper.connect=z:2181\n"}
	const moved = "moved {\n  from = aws_msk_cluster.shop\n  to   = aws_msk_cluster.store\n}\nresource \"aws_msk_cluster\" \"store\""

	for name, c := range map[string]struct {
		start files
		edits []string
		want  string // "" if it passes
	}{
		"a cluster":             {strimzi, []string{": shop", ": store"}, "Kafka=shop -> Kafka=store, k.yaml:1"},
		"a node pool":           {strimzi, []string{"name: pool", "name: brokers"}, "KafkaNodePool=pool -> KafkaNodePool=brokers"},
		"the ID of a volume":    {jbod, []string{"id: 1", "id: 2"}, "id=1 -> id=2"},
		"a removed volume":      {jbod, []string{", {id: 1, type: persistent-claim}", ""}, "id=1 is removed"},
		"a further volume":      {jbod, []string{"{id: 1,", "{id: 2, type: persistent-claim}, {id: 1,"}, ""},
		"a listener":            {strimzi, []string{"name: plain", "name: inner"}, ""},
		"a namespace":           {overlay, []string{"shop", "store"}, "namespace=shop -> namespace=store"},
		"a prefix":              {overlay, []string{"namespace:", "namePrefix: a-\nnamespace:"}, "RabbitmqCluster=bus -> RabbitmqCluster=a-bus"},
		"a namespace left open": {overlay, []string{"namespace: shop", ""}, ""},

		"a named volume":       {compose, []string{"data", "new_data"}, "volume=data -> volume=new_data"},
		"one with its name":    {compose, []string{"{data: {}}", "{kept: {name: shop_data}}", "- data", "- kept"}, ""},
		"a project":            {files{"compose.yml": "name: shop\n" + withVolume}, []string{"shop", "store"}, "volume=shop_data -> volume=store_data"},
		"a project's own name": {compose, []string{"services:", "name: shop\nservices:"}, ""},
		"a service":            {compose, []string{"  mq:", "  bus:"}, ""},
		"a node":               {compose, []string{"hostname: mq", "hostname: bus"}, "node=rabbit@mq -> node=rabbit@bus"},
		"a mount point":        {compose, []string{"/rabbitmq\n", "/rabbitmq/mnesia\n"}, "directory=mnesia -> directory=."},
		"a folder":             {compose.Replacing("- data", "- ./data"), []string{"./data", "./bus"}, "directory=data/mnesia -> directory=bus/mnesia"},
		"the same folder":      {compose.Replacing("- data", "- ./data"), []string{"data:/var/lib/rabbitmq", "data/mnesia:/var/lib/rabbitmq/mnesia"}, ""},
		"a host's directory":   {hosts, []string{"/data\nbroker", "/new\nbroker"}, "directory=/data -> directory=/new"},

		"a StatefulSet":         {set, []string{"bus", "mq"}, "claim=store-bus-* -> claim=store-mq-*"},
		"a claim's template":    {set, []string{"store", "data"}, "claim=store-bus-* -> claim=data-bus-*"},
		"a container":           {set, []string{"server", "node"}, ""},
		"a claim":               {claimed, []string{"kept", "other"}, "claim=kept -> claim=other"},
		"the user of a claim":   {claimed, []string{"bus", "mq"}, ""},
		"a release":             {release, []string{"name: bus", "name: mq"}, "fullname=bus-rabbitmq -> fullname=mq-rabbitmq"},
		"one with its name too": {release, []string{"name: bus", "name: mq", "{replicaCount", "{fullnameOverride: bus-rabbitmq, replicaCount"}, ""},
		"a rendered name":       {chart, []string{"suffix: mq", "suffix: bus"}, "RabbitmqCluster=c-mq -> RabbitmqCluster=c-bus"},

		"a subnet":           {msk, []string{"subnet-c", "subnet-d"}, "client_subnets=subnet-a,subnet-b,subnet-c -> client_subnets=subnet-a,subnet-b,subnet-d"},
		"the subnets' order": {msk, []string{"subnet-a", "subnet-c", "subnet-c", "subnet-a"}, ""},
		"a security group":   {msk, []string{".one.", ".two."}, "aws_security_group.one -> security_groups.resources=aws_security_group.two"},
		"a managed cluster":  {msk, []string{"orders", "sales"}, "name=orders -> name=sales"},
		"a resource":         {msk, []string{`"shop"`, `"store"`}, "address=aws_msk_cluster.shop -> address=aws_msk_cluster.store"},
		"a moved resource":   {msk, []string{`resource "aws_msk_cluster" "shop"`, moved}, ""},
		"a module":           {module, []string{`"bus"`, `"mq"`}, "address=module.bus.aws_msk_cluster.shop -> address=module.mq."},
	} {
		t.Run(name, func(t *testing.T) {
			if name == "a removed volume" || name == "a further volume" { // another number of disks needs two whole audits
				testflag.Long(t)
			}
			testflag.OneIn(t, 3)
			t.Chdir(filetree.NewRepository(t, c.start))
			edited := c.start.Replacing(c.edits...)
			require.NotEqual(t, c.start, edited)
			edited.Write(t, ".")
			if c.want == "" {
				requireGate(t, "HEAD .", codeOK, "^OK")
				return
			}

			verdict := requireGate(t, "HEAD .", codeFail, `^REGRESSION: 1 new problem.*\n.*left behind \(.*`+regexp.QuoteMeta(c.want))
			require.Regexp(t, `^\S+ storage\.\S+ removed\n$`, acceptPrinted(t, verdict))
			require.NotContains(t, verdict+requireGate(t, "HEAD .", codeOK, "accepted"), "nothing that is simulated")
			require.NotRegexp(t, `not judged: .*volumes`, verdict)
		})
	}
}

func TestEachServerKeepsItsOwnVolume(t *testing.T) {
	const broker = `  %s:
    image: apache/kafka:4.1.0
    environment: {KAFKA_NODE_ID: %d, KAFKA_PROCESS_ROLES: broker, KAFKA_CONTROLLER_QUORUM_VOTERS: "9@c:9093", KAFKA_LOG_DIRS: /var/lib/kafka/data}
    volumes: ["%s:/var/lib/kafka/data"]
`
	write := func(names, volumes string) files {
		text := "volumes: {red: {}, blue: {}}\nservices:\n"
		for i, name := range strings.Fields(names) {
			text += fmt.Sprintf(broker, name, i+1, strings.Fields(volumes)[i])
		}
		return files{"compose.yml": text}
	}
	t.Chdir(filetree.NewRepository(t, write("one two", "red blue")))

	write("two one", "red blue").Write(t, ".")
	requireGate(t, "HEAD .", codeOK, "^OK")

	write("one two", "blue red").Write(t, ".")
	verdict := requireGate(t, "HEAD .", codeFail, `left behind \(volume=red -> volume=blue, compose.yml:3; volume=blue -> volume=red, compose.yml:7\)`)
	require.NotContains(t, verdict, "not judged")
}

func TestTheOrderOfVolumesChangesNothing(t *testing.T) {
	const small, large = "{id: 0, type: persistent-claim, size: 10Gi}", "{id: 1, type: persistent-claim, size: 5Ti}"
	start := files{"k.yaml": strimziShop}.Replacing("{type: persistent-claim, size: 500Gi}", "{type: jbod, volumes: ["+large+", "+small+"]}")
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing(large+", "+small, small+", "+large).Write(t, ".")
	require.NotContains(t, requireGate(t, "HEAD .", codeOK, "^OK"), "disk.size")
}

func TestAVolumeThatShrinksFails(t *testing.T) {
	jbod := strings.Replace(strimziShop, "{type: persistent-claim, size: 500Gi}",
		"{type: jbod, volumes: [{id: 0, type: persistent-claim, size: 50Gi}, {id: 1, type: persistent-claim, size: 500Gi}]}", 1)
	claim := strings.Replace(rabbitSet, "{name: store}}", "{name: store}, spec: {resources: {requests: {storage: 500Gi}}}}", 1)

	for name, text := range map[string]string{"a node pool": strimziShop, "its second volume": jbod, "a claim": claim} {
		t.Run(name, func(t *testing.T) {
			start := files{"k.yaml": text}
			t.Chdir(filetree.NewRepository(t, start))

			start.Replacing("500Gi", "600Gi").Write(t, ".")
			requireGate(t, "HEAD .", codeOK, "^OK")

			start.Replacing("500Gi", "1Gi").Write(t, ".")
			verdict := requireGate(t, "HEAD .", codeFail, `^REGRESSION: 1 new problem\n.*a volume shrinks.*disk.size 500GiB -> 1GiB, k.yaml:\d+`)
			require.NotContains(t, verdict, "not judged")
			require.Regexp(t, `^\S+ \w+\.disk\.size=1GiB\n$`, acceptPrinted(t, verdict))
			requireGate(t, "HEAD .", codeOK, "accepted")
		})
	}
}

func TestARenamedPoolIsMarkedInItsOwnFile(t *testing.T) {
	second := strings.Replace(strimziPool, "name: pool", "name: second", 1)
	start := files{"a.yaml": strimziShop, "b.yaml": strings.Replace(second, "controller, ", "", 1)}
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("second", "third").Write(t, ".")
	_, out := runInAction("compare -q --rate 1 --against HEAD .")
	require.Regexp(t, `::error file=b.yaml,line=4,.*left behind`, out)
}

func TestAcceptedStorageExcusesNoLaterRename(t *testing.T) {
	start := files{"compose.yml": withVolume}
	t.Chdir(filetree.NewRepository(t, start))
	start.Replacing("data", "second").Write(t, ".")
	acceptPrinted(t, requireGate(t, "HEAD .", codeFail, "left behind"))
	filetree.CommitAll(t, ".")

	start.Replacing("data", "third").Write(t, ".")
	requireGate(t, "HEAD .", codeFail, "volume=second -> volume=third")
}

func TestARemovedClusterIsNotTakenForItsTwin(t *testing.T) {
	testflag.Long(t)
	dev := strings.Replace(rabbitCluster, "bus", "dev", 1)
	t.Chdir(filetree.NewRepository(t, files{"r.yaml": dev + "---\n" + rabbitCluster}))

	files{"r.yaml": rabbitCluster}.Write(t, ".")
	requireGate(t, "HEAD .", codeFail, `^REGRESSION: 1 new problem\n.* dev rabbitmq: the cluster has gone`)
}
