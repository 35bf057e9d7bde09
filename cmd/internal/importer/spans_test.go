package importer

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The lines for which an item stands end with a marker, which is removed before the files are read.
func TestTheSpansOfWhatWasNotRead(t *testing.T) {
	const (
		marker  = " <"
		service = "services:\n  mq:\n    image: acme/rabbitmq:4.1\n"
		stock   = "services:\n  mq:\n    image: rabbitmq:4.1\n"
		strimzi = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: k}\nspec:\n  zookeeper: {replicas: 3}\n  kafka:\n"
		pod     = "apiVersion: v1\nkind: Pod\nmetadata: {name: mq}\nspec:\n  containers:\n  - image: acme/rabbitmq:4.1\n    env:\n"
		cluster = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: mq}\nspec:\n  rabbitmq:\n"
	)

	for title, c := range map[string]struct {
		item  string
		files []string // pairs of a name and a text; the first is given
	}{
		"a first key":   {"RABBITMQ_MAGIC", []string{"c.yml", service + "    environment:\n      RABBITMQ_MAGIC: | <\n        one <\n      TZ: UTC\n"}},
		"a list entry":  {"RABBITMQ_MAGIC", []string{"c.yml", service + "    environment:\n    - TZ=UTC\n    - RABBITMQ_MAGIC=1 <\n    - LANG=C\n"}},
		"a pair":        {"RABBITMQ_MAGIC", []string{"p.yml", pod + "    - name: RABBITMQ_MAGIC <\n      value: one <\n    - {name: TZ, value: UTC}\n"}},
		"a last key":    {"tieredStorage", []string{"k.yml", strimzi + "    replicas: 3\n    tieredStorage: <\n      type: custom <\n---\nkind: x\n"}},
		"a flow":        {"tieredStorage", []string{"k.yml", strimzi + "    {tieredStorage: {type: <\n      custom}, replicas: 3, <\n     version: 3.9.0}\n"}},
		"a file's line": {"RABBITMQ_MAGIC", []string{"c.yml", service + "    env_file: e\n", "e", "TZ=UTC\nRABBITMQ_MAGIC=1 <\nLANG=C\n"}},
		"a nested setting": {"default_consumer_prefetch",
			[]string{"r.yml", cluster + "    additionalConfig: |\n      heartbeat = 9\n      default_consumer_prefetch = 5 <\n      net_ticktime = 20\n"}},
		"an Erlang term": {"default_consumer_prefetch", []string{"advanced.config",
			"[{rabbit, [\n{default_consumer_prefetch, <\n{'}', % it's } <\n<<\"}\">>}}, <\n{heartbeat, 9}]}].\n"}},
		"JSON": {"tieredStorage", []string{"k.json", `{"apiVersion": "kafka.strimzi.io/v1beta2", "kind": "Kafka", "metadata": {"name": "k"},` +
			"\n\"spec\": {\"kafka\": {\n\"tieredStorage\": { <\n\"type\": \"custom\"}, <\n\"replicas\": 3}, \"zookeeper\": {}}}\n"}},
		"a template": {"tieredStorage", []string{"Chart.yaml", "name: c\nversion: 1.0.0\n",
			"templates/k.yaml", "{{- /* a\ncomment */ -}}\n" + strimzi + "    tieredStorage: <\n      type: {{ .Chart.Name }} <\n    replicas: 3\n"}},
		"a block": {"cloudamqp_instance", []string{"m.tf",
			"resource \"aws_msk_cluster\" \"a\" {\n}\nresource \"cloudamqp_instance\" \"b\" { <\nplan = 1 <\n} <\nlocals {\n}\n"}},
		"commands": {"tune", []string{"c.yml", stock + "    command: <\n    - sh <\n    - -c <\n    - | <\n      tune a <\n      rabbitmq-server <\n" +
			"    user: x\n    post_start:\n    - command: other b <\n"}},
	} {
		t.Run(title, func(t *testing.T) {
			files := map[string][]byte{}
			var want, got []string
			for pair := range slices.Chunk(c.files, 2) {
				files[pair[0]] = []byte(strings.ReplaceAll(pair[1], marker+"\n", "\n"))
				for line := range strings.Lines(pair[1]) {
					if text, ok := strings.CutSuffix(line, marker+"\n"); ok {
						want = append(want, text)
					}
				}
			}

			inv, err := Read(givenFiles(files, ".", c.files[0]), inFolder(files))
			require.NoError(t, err)
			r := inv.Clusters[0].Reading
			i := slices.IndexFunc(r.Unread, func(o Omission) bool { return strings.HasSuffix(o.Name, c.item) })
			require.GreaterOrEqual(t, i, 0, r.Unread)

			lines := strings.Split(strings.TrimSuffix(string(files[r.Unread[i].At.File]), "\n"), "\n")
			for _, span := range r.Spans[r.Unread[i]] {
				got = append(got, lines[span.First-1:min(span.Last, len(lines))]...)
			}
			require.Equal(t, want, got)
		})
	}
}
