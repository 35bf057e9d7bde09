package compare

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/compare/git"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
)

// stack is a broker beside an application and a database.
var stack = files{
	"compose.yml": `services:
  kafka:
    image: apache/kafka:3.9.0
    restart: always
    labels: {team: red}
    environment:
      KAFKA_MIN_INSYNC_REPLICAS: 1
      KAFKA_MAX_CONNECTIONS: ${LIMIT}
      KAFKA_COMPRESSION_TYPE: zstd
      KAFKA_SSL_KEY_PASSWORD: 1234
      KAFKA_HEAP_OPTS: -Xmx1G
  kafka-ui:
    image: provectuslabs/kafka-ui:v0.7.1
  db:
    image: postgres:16
    environment: {POOL: "${POOL}"}
`,
	".env": "LIMIT=500\nPOOL=10\n",
}

var pod = files{"k.yaml": `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  replicas: 1
  template:
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - {name: mq, image: "rabbitmq:4.1"}
        - {name: shipper, image: "fluent-bit:2.0"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {replicas: 7, template: {spec: {containers: [{name: web, image: nginx}]}}}
`}

var chart = files{
	"Chart.yaml":  "name: shop\nversion: 1.0.0\n",
	"values.yaml": "size: 3\nlimit: 100\nresources:\n  limits:\n    cpu: 2\nweb: {size: 9}\n",
	"prod.yaml":   "size: 5\nresources:\n  limits:\n    cpu: 4\n",
	"templates/mq.yaml": `apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: bus}
spec:
  replicas: {{ .Values.size }}
  resources: {{ toJson .Values.resources }}
  terminationGracePeriodSeconds: {{ .Values.limit }}
`,
	"templates/web.yaml": "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: {{ .Values.web.size }}}\n",
}

var umbrella = files{
	"Chart.yaml":                  "name: shop\nversion: 1.0.0\n",
	"values.yaml":                 "grace: 11\nmq:\n  grace: 22\n",
	"charts/mq/Chart.yaml":        "name: mq\nversion: 1.0.0\n",
	"charts/mq/values.yaml":       "size: 3\nlimit: 1\ngrace: 33\nresources: {}\n",
	"charts/mq/templates/mq.yaml": strings.Replace(chart["templates/mq.yaml"], ".limit", ".grace", 1),
}

var managed = files{
	"main.tf": `variable "size" { default = 3 }
variable "engine" { default = "15" }
resource "aws_msk_cluster" "bus" {
  kafka_version          = "3.6.0"
  number_of_broker_nodes = 2 * var.size
  client_authentication { unauthenticated = true }
  tags                   = { team = "red" }
}
resource "aws_db_instance" "db" {
  engine_version = var.engine
}
`,
	"terraform.tfvars": "size = 6\n",
}

var modules = files{
	"main.tf": "variable \"nodes\" { default = 33 }\nmodule \"bus\" {\n  source = \"./bus\"\n  size = var.nodes\n}\n" +
		"module \"db\" {\n  source = \"./db\"\n  size = 44\n}\n",
	"terraform.tfvars": "nodes = 3\n",
	"bus/main.tf":      managed["main.tf"],
	"db/main.tf":       "variable \"size\" { default = 55 }\nresource \"aws_db_instance\" \"db\" { count = var.size }\n",
}

func TestEachEditIsAccountedFor(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"README": "-"}))
	tree, err := git.Open(t.Context(), "HEAD")
	require.NoError(t, err)

	const inChart = "values.yaml prod.yaml"
	for name, c := range map[string]struct {
		start       files
		given       string
		replacement []string
		want        string // what is named, and then the line of each simulated key
	}{
		"a setting":      {stack, "compose.yml", []string{"zstd", "gzip"}, "KAFKA_COMPRESSION_TYPE zstd>gzip compose.yml:9"},
		"a removed one":  {stack, "compose.yml", []string{"    restart: always\n", ""}, "services.kafka.restart …> compose.yml:4"},
		"a variable":     {stack, "compose.yml", []string{"=500", "=5"}, "LIMIT …>… .env:1"},
		"a password":     {stack, "compose.yml", []string{"1234", "4321"}, "KAFKA_SSL_KEY_PASSWORD …>… compose.yml:10"},
		"a harmless key": {stack, "compose.yml", []string{"red", "blue"}, ""},
		"other services": {stack, "compose.yml", []string{"v0.7.1", "v0.7.2", ":16", ":17", "=10", "=20"}, ""},
		"another form":   {stack, "compose.yml", []string{"zstd", `"zstd" # small`, "    restart: always\n", "", "1G\n", "1G\n    restart:   always\n"}, ""},
		"a stated default": {stack, "compose.yml", []string{"1G\n", "1G\n      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: 'false'\n"},
			"broker.unclean.leader.election.enable@compose.yml:12"},
		"beside a simulated one": {stack, "compose.yml", []string{"3.9.0", "3.8.1", "1G", "2G"},
			"KAFKA_HEAP_OPTS …>… compose.yml:11, version@compose.yml:3"},

		"a key of the pod":             {pod, "k.yaml", []string{"60", "1"}, "terminationGracePeriodSeconds …>… k.yaml:8"},
		"a sidecar and another pod":    {pod, "k.yaml", []string{"2.0", "3.0", "7", "8"}, ""},
		"values behind a template":     {chart, inChart, []string{"cpu: 4", "cpu: 500m", "100", "200"}, "limit …>… values.yaml:2, cpu@prod.yaml:4"},
		"an overridden default":        {chart, inChart, []string{"size: 3", "size: 1"}, "size …>… values.yaml:1"},
		"the values of another pod":    {chart, inChart, []string{"9", "8"}, ""},
		"the values of a subchart":     {umbrella, "values.yaml", []string{"22", "2"}, "mq.grace …>… values.yaml:3"},
		"a namesake in its parent":     {umbrella, "values.yaml", []string{"11", "1"}, ""},
		"an argument":                  {managed, "main.tf", []string{"true", "false"}, "client_authentication.unauthenticated …>… main.tf:6"},
		"an overridden variable":       {managed, "main.tf", []string{"= 3", "= 1"}, "size …>… main.tf:1"},
		"a variable in an expression":  {managed, "main.tf", []string{"= 6", "= 9", "= 3", "= 1"}, "size …>… main.tf:1, brokers@terraform.tfvars:1"},
		"a variable of the caller":     {modules, "main.tf", []string{"33", "6"}, "nodes …>… main.tf:1"},
		"a namesake in another module": {modules, "main.tf", []string{"44", "4", "55", "5"}, ""},
		"a tag and a database":         {managed, "main.tf", []string{"red", "blue", "15", "16"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			edited := c.start.Replacing(c.replacement...)
			require.NotEqual(t, c.start, edited)
			base, _ := readSide(tree, c.start, strings.Fields(c.given))
			now, _ := readSide(tree, edited, strings.Fields(c.given))
			source := pairInOrder(base, now)[0].source

			var got []string
			for _, e := range source.Unsimulated {
				got = append(got, fmt.Sprintf("%s %s>%s %s", e.Name, e.Base, e.New, e.At))
			}
			for _, key := range slices.Sorted(maps.Keys(source.Lines)) {
				if !strings.HasPrefix(key, "together.") && !strings.HasPrefix(key, "hosts.") {
					got = append(got, key+"@"+source.Lines[key])
				}
			}
			require.Equal(t, c.want, strings.Join(got, ", "))
			require.Empty(t, source.Changed)
		})
	}
}
