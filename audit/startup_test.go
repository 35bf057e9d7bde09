package audit

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/importer"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/internal/text/i18n"
)

func msk(brokers int, subnets string) string {
	return fmt.Sprintf(`main.tf
resource "aws_msk_cluster" "orders" {
  kafka_version          = "3.6.0"
  number_of_broker_nodes = %d
  broker_node_group_info { client_subnets = [%s] }
}`, brokers, subnets)
}

func TestAdvisedNumberOfBrokersPassesTheChecks(t *testing.T) {
	const two, three = `"a", "b"`, `"a", "b", "c"`
	for _, c := range []struct {
		subnets              string
		now, wanted, advised int
	}{{two, 2, 3, 4}, {two, 4, 5, 6}, {three, 3, 5, 6}, {three, 3, 6, 6}} {
		fixed, edits := read(t, importer.Options{}, msk(c.now, c.subnets)).apply([]string{fmt.Sprint("brokers=", c.wanted)}, 0)
		require.Equal(t, fmt.Sprint(c.advised, " brokers"), i18n.Join(spelt(edits), ", ").En)
		require.Equal(t, c.advised, fixed.count("brokers"))
		require.Empty(t, read(t, importer.Options{}, msk(c.advised, c.subnets)).presentFaults())
	}
	_, edits := read(t, importer.Options{Ignore: []string{"msk"}}, msk(2, two)).apply([]string{"brokers=3"}, 0)
	require.Equal(t, "3 brokers", edits[0].text.En)
}

func TestMSKInTwoZonesIsToldToGetFourBrokers(t *testing.T) {
	testflag.Long(t)
	f := audited(t, read(t, importer.Options{}, msk(2, `"a", "b"`)), 1).Findings[0]
	require.Equal(t, "4 brokers", f.Change[0].En)
	require.Contains(t, f.Note.En, "outside the zones that fail")
}

func TestFixNamesWhatTheChecksThenRequire(t *testing.T) {
	const oldImage = "compose.yaml\nservices: {mq: {image: 'rabbitmq:3.8.34', environment: {RABBITMQ_VM_MEMORY_HIGH_WATERMARK: '0.5'}}}"
	for _, c := range []struct {
		files                []string
		change, check, quote string
	}{
		{rocketGroups(""), "mode=controller", "", ""},
		{rocketGroups(""), "mode=dledger", "", ""},
		{rocketGroups(""), "mode=acting-master", "", ""},
		{rocketGroups("controllerAddr=c:9878\n"), "mode=controller", "", ""},
		{[]string{oldImage}, "version=3.13", "container-image-exits", "RABBITMQ_VM_MEMORY_HIGH_WATERMARK"},
		{[]string{oldImage}, "nodes=3", "", ""},
	} {
		fixed, edits := read(t, importer.Options{}, c.files...).apply([]string{c.change}, 0)
		if c.check == "" {
			require.Len(t, edits, 1, c.change)
			continue
		}
		require.Len(t, edits, 2, c.change)
		require.Contains(t, edits[1].text.En, c.check)
		require.Contains(t, edits[1].note.En, c.quote)
		_, edits = fixed.apply([]string{"broker.heartbeat=10"}, 0)
		require.Len(t, edits, 1, "the next fix does not repeat it")
	}
}

func TestAnotherModeComesWithTheSettingsThatItNeeds(t *testing.T) {
	for _, c := range []struct{ has, mode, want string }{
		{"", "dledger", "enableDLegerCommitLog=true, dLegerPeers=<all members>, dLegerSelfId=<this member>, dLegerGroup=<group name>"},
		{"", "controller", "enableControllerMode=true, controllerAddr=<all controllers>"},
		{"controllerAddr=c:9878\n", "controller", "enableControllerMode=true"},
	} {
		_, edits := read(t, importer.Options{}, rocketGroups(c.has)...).apply([]string{"mode=" + c.mode}, 0)
		require.Equal(t, c.want, i18n.Join(spelt(edits), "; ").En)
	}
}

// A single pod needs no name that others can resolve.
func TestFurtherPodsAreChecked(t *testing.T) {
	const set = `set.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  serviceName: mq-headless
  template:
    spec:
      containers:
      - name: mq
        image: rabbitmq:4.1
        env: [{name: RABBITMQ_ERLANG_COOKIE, value: secret}]
        volumeMounts: [{name: conf, mountPath: /etc/rabbitmq/rabbitmq.conf, subPath: rabbitmq.conf}]
      volumes: [{name: conf, configMap: {name: conf}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data: {rabbitmq.conf: "cluster_formation.peer_discovery_backend = k8s"}
`
	p := read(t, importer.Options{}, set)
	before := p.Recheck()
	fixed, edits := p.apply([]string{"nodes=3"}, 0)
	require.Equal(t, 3, fixed.count("nodes"))
	require.Len(t, edits, 2)
	require.Contains(t, edits[1].note.En, "mq-0.mq-headless")
	require.Equal(t, before, p.Recheck(), "the files are as they were")
}
